/**
 * Puts a node together from its roles, starts it and stops it.
 *
 * <p>Coordinators load only when the logs are recovered and the controller has unfenced the broker, since a long
 * recovery would look to them like silent clients. A stop marks the log directories as cleanly closed, and a failed
 * start marks nothing.
 */
package io.ottla.broker.node;
