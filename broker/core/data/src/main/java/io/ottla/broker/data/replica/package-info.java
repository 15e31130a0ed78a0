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
 */
package io.ottla.broker.data.replica;
