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
 * <p>Only a partition that this broker leads, and that has more than one replica, has a {@link
 * io.ottla.broker.data.replica.Replication}.
 */
package io.ottla.broker.data.replica;
