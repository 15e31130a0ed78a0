/**
 * How far groups lag behind, in records and in time.
 *
 * <pre>
 *   metrics ──► GroupLags ─┬─► OwnGroups       committed offsets, from this broker's coordinators
 *                          │    └─► ShareProgress   start offsets, from the share coordinators
 *                          ├─► OwnPartitions   ends and timestamps, from this broker's shards
 *                          └─► AskedLeaders    the same from other brokers, asked as this node
 * </pre>
 *
 * <p>The console shares {@link io.ottla.broker.status.lag.LagAges}, but asks all brokers as its user.
 *
 * <p>A lag in time is the broker's time minus the timestamp of the first uncommitted batch, or of the oldest batch if
 * that one is deleted. Transaction markers count in the lag in records, but up to ten in a row have no age. A broker
 * reads up to 100 batches for a scrape, and further partitions take turns.
 */
package io.ottla.broker.status.lag;
