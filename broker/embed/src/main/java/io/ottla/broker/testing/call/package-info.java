/** How a call of a test waits, and how it fails. */
package io.ottla.broker.testing.call;
