/**
 * Delivers records to share groups (KIP-932). A share partition is one partition as one group consumes it. It lives on
 * the partition's leader, on the shard that owns the log.
 *
 * <pre>
 *   ShareFetch ──► ShareTable ──► LedShare ──► SharePartition   decides who gets which record
 *     │  ▲         (of a shard)     │  ├─────► ShareStates      stores what was acknowledged
 *     ▼  │                          │  ├─────► DeadLetters      takes what the group gives up
 *   ShareWait ◄─────── wakes ───────┘  └─────► ShareRead        finds the batches in the log
 * </pre>
 *
 * <p>Acquiring counts a delivery, so a fetch sends all that it has acquired. It waits only while it has nothing. Of the
 * log, only the headers of batches are read. The records go from the file to the socket. Only a group that keeps
 * each key's order needs more, and has an {@code OrderedShare} for it.
 */
package io.ottla.broker.data.share;
