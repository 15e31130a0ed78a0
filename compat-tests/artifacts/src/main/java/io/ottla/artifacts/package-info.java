/** Has only tests, which read the built jars of the other modules. */
package io.ottla.artifacts;
