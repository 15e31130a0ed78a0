/**
 * Finds out why a listener does not serve a client whose settings do not fit it. Kafka's client would try again until
 * its timeout, and name no cause.
 */
package io.ottla.tools.probe;
