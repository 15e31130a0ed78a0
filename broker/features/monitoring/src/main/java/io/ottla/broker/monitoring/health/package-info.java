/** Tells if a node is ready for work, from the cluster's metadata and the broker's heartbeats. */
package io.ottla.broker.monitoring.health;
