/**
 * The broker's membership in its cluster: the broker registers with the controller, sends heartbeats, reports the
 * folders of its replicas, and asks to stop.
 */
package io.ottla.broker.control.membership;
