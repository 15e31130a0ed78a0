/**
 * Counts who writes to a partition, while a user asks for it. A {@code Tally} finds the largest sources of traffic in
 * bounded memory. {@code ClientCounts} has one for each watched partition of a shard, and {@code ClientTraffic} carries
 * its numbers to the user.
 */
package io.ottla.broker.data.traffic;
