/**
 * Ends orphans. An orphan is a transaction that is open in a partition, although no coordinator will send its marker.
 * It arises when all replicas lose the end of {@code __transaction_state} or of the partition, and stops {@code
 * read_committed} consumers.
 *
 * <p>A partition knows only the producer's id, and not its transactional id. So its leader asks all coordinators.
 *
 * <pre>
 *   leader                                     each broker with a replica of __transaction_state
 *   ShardOrphans ── Inquiry ── Question ─────► OrphanJudge ──► its coordinators
 *        │                  ◄─ Verdict ───────      └─ PastOutcome reads a coordinator's log
 *        └─► marker
 * </pre>
 *
 * <p>Time only decides when the leader asks. These rules make its marker safe:
 *
 * <ul>
 *   <li>Each coordinator must have answered. A coordinator answers only with committed state.
 *   <li>A question may be older than a marker. So a coordinator acts only on a second one, which the leader sends if the
 *       transaction is still open after the first answer. A later transaction of the producer counts as such an answer
 *       ({@link io.ottla.broker.coordinator.guard.LostMarkers}).
 *   <li>The coordinator fences a producer that could still commit, before it agrees to an abort.
 *   <li>The marker has the producer's next epoch, by the rules of transaction version 2. So the log refuses it once a
 *       later transaction has records there.
 * </ul>
 *
 * <p>All replicas have lost records here, so the outcome can be wrong in two ways. The leader aborts if the commit is
 * lost or compacted away, or under transaction version 1, whose commits cannot be told apart. And the orphan shares the
 * outcome of the producer's next transaction if that comes under version 1, or while a coordinator is silent for a
 * minute.
 */
package io.ottla.broker.coordinator.orphan;
