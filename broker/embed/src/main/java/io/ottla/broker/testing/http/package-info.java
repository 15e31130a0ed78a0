/** Offers the control for tests as JSON over HTTP, at {@code ottla.test.listener}. */
package io.ottla.broker.testing.http;
