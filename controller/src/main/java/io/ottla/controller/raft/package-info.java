/**
 * The Raft quorum of the controllers, without I/O. {@link io.ottla.controller.raft.RaftCore} gets an event, and returns
 * what to write, what to send and what is committed. It opens no file or connection and reads no clock: the package
 * {@code driver} does the work, in the order listed in {@link io.ottla.controller.raft.Ready}.
 *
 * <pre>
 *   event ──► RaftCore ──► Ready
 *               ├─ Receivers    passes each event to the parts below
 *               ├─ Member       state and changes of role
 *               ├─ Elections    timeouts and votes
 *               ├─ RollCall     holds back a voter whose folder was empty or damaged
 *               └─ Replication  fetches, truncation, high watermark
 * </pre>
 *
 * <p>The protocol is KRaft's (KIP-595, KIP-630, KIP-853, KIP-996).
 */
package io.ottla.controller.raft;
