/**
 * Tries each client of the matrix with a follower in its zone that fails. A broker sends a client to a follower only if
 * the client has passed here; see {@code ReturningClients} in the broker.
 */
package io.ottla.compat.zones;
