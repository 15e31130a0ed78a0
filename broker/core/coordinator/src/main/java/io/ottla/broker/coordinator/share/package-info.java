/**
 * The share coordinators, which keep the states of share partitions in {@code __share_group_state} (KIP-932). The log
 * has a snapshot of each state, followed by updates. Compaction would lose updates, so the log is cut instead.
 *
 * <pre>
 *   A  a  B  b  a  A  b  B  a  b        A, B: snapshots of two states; a, b: their updates
 *                  └─ the log may start here
 * </pre>
 *
 * <p>A state gets a new snapshot after many updates, and when its old one keeps the log from being cut.
 */
package io.ottla.broker.coordinator.share;
