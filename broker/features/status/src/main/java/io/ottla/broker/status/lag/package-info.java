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
 */
package io.ottla.broker.status.lag;
