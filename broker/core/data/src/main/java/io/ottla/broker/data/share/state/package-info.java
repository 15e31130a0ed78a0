/**
 * The stored progress of share groups, as its users see it. A share partition is one partition as one share group
 * consumes it. Its state outlives the partition's leader, since a share coordinator keeps it, on any broker.
 *
 * <pre>
 *   group coordinator ── initialize, delete, summary ──┐
 *                                                      ├─► ShareStates ──► share coordinator
 *   partition's leader ───────── read, write ──────────┘
 * </pre>
 */
package io.ottla.broker.data.share.state;
