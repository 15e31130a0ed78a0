/**
 * The arithmetic of replication: where the high watermark is, and which replicas are in sync. It has no clock and no
 * log. Callers pass offsets and times, and get offsets and decisions.
 *
 * <pre>
 *   followers' fetches, metadata, time ──► Replication ──► high watermark
 *                                            ▲    └──────► InSyncChange ──► InSyncChanges ──► active controller
 *                                            └──────────── InSyncAnswer ◄────────┘
 * </pre>
 *
 * <p>These invariants are checked in production:
 *
 * <ul>
 *   <li>A leader's high watermark never falls, and only written records are acknowledged.
 *   <li>A leader counts no follower as ahead of itself, and takes no high watermark from another broker.
 *   <li>The leader epoch never falls, and a leader appends only in the epoch that it has begun.
 *   <li>A leader is in sync. The controller checks that too, before it elects one.
 * </ul>
 *
 * <p>Only a partition that this broker leads, and that has more than one replica, has a {@link
 * io.ottla.broker.data.replica.Replication}.
 *
 * <p>The network may flip a bit in a follower's fetch offset. So an offset that would commit records which the leader
 * has never offered to that follower gets an error, and counts only if the next fetch repeats it.
 *
 * <p>A follower that is out of sync counts as absent if its broker is fenced or not registered, its log directory is
 * offline, or it has stored nothing for {@code replica.lag.time.max.ms}. The leader then notes an {@code AbsentLog} in
 * the partition's metadata, and flushes its own log up to there. It asks for the note's removal when the follower has
 * reached that end.
 */
package io.ottla.broker.data.replica;
