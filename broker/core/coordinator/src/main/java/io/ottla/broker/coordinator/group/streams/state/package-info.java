/** Streams groups, their members, and their records in {@code __consumer_offsets}. Only events change a group. */
package io.ottla.broker.coordinator.group.streams.state;
