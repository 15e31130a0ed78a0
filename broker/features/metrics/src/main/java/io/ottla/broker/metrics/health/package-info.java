/**
 * Tells if a node is ready for work, and how well the partitions are replicated. The lag of followers comes from the
 * partitions on this node. Everything else comes from the cluster's metadata and the broker's heartbeats.
 */
package io.ottla.broker.metrics.health;
