/**
 * Share groups (KIP-932): who their members are, and which partitions each member fetches from. Many members may have
 * the same partition, so no member waits for another to give one up.
 *
 * <p>The progress of a group in a partition is its <em>state</em>, which a share coordinator keeps. A partition is
 * assigned only when its state exists:
 *
 * <pre>
 *   heartbeat ──► "initializing" is stored ──► StateJob ──► share coordinators
 *                                                                  │
 *   next heartbeat assigns the partition ◄── "initialized" is stored
 * </pre>
 *
 * <p>Changing and deleting offsets, and deleting the group, take the same way. A group runs one such job at a time.
 */
package io.ottla.broker.coordinator.group.share;
