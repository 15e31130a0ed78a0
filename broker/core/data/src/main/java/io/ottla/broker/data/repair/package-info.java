/**
 * Repairs the damaged or stale log of a replica, and takes a replica out of the ISR while it holds up the others.
 *
 * <p>A log is <em>damaged</em> if a batch fails its checks, a segment is lost, or the disk refuses a read. Reads, starts
 * and the weekly check of all logs find that. The file {@code ottla-ledger} keeps the damaged offsets through a restart. A
 * compacted log is <em>stale</em> if the leader has removed tombstones or transaction markers that this replica never got.
 *
 * <h2>One way to repair</h2>
 *
 * A repair writes one segment beside the log, and then swaps it in. The new segment gets the sound batches of the old one,
 * and another replica's batches in the place of the damaged ones. Any running replica can deliver them, even one that is
 * out of sync. The repaired replica goes on leading or following, and needs room for one segment.
 *
 * <p>If one segment is not enough, a <em>rebuild</em> repeats that for each segment up to the log's end:
 *
 * <table>
 *   <caption>The causes of a rebuild</caption>
 *   <tr><th>cause <th>taken from the leader <th>the replica meanwhile
 *   <tr><td>The log is stale <td>all records <td>is out of sync
 *   <tr><td>A damaged log was compacted at other times than its sources, so their batches could bring a deleted key back
 *       <td>all records up to the end of the damage, or up to the last tombstone that this log has removed if that comes
 *           later. The segments after that are copied locally
 *       <td>stays in sync
 *   <tr><td>A follower has copied past values that later records had replaced, and an unclean election has lost those later
 *           records
 *       <td>the part that it had copied <td>catches up first, and can be in sync
 *   <tr><td>A follower truncates records with which compaction has replaced earlier ones
 *       <td>the part before the divergence <td>catches up first, and can be in sync
 *   <tr><td>A start has read the producers' state from damaged batches
 *       <td>nothing: the later segments are copied locally, to read that state again <td>stays in sync
 * </table>
 *
 * <p>The name of the file {@code rebuild-…} holds the progress. So a rebuild goes on after a kill, and after an election it
 * goes on with the new leader. It starts over only if that leader may have removed a tombstone or a marker meanwhile,
 * which a record in the rebuilt part needs.
 *
 * <h2>Stepping aside</h2>
 *
 * A replica <em>steps aside</em> by telling the controller that it lies in the log directory {@code LOST} (KIP-858). Any
 * controller, also Kafka's, then takes it out of the ISR, and elects another leader if needed. The replica returns by
 * naming its real directory, and so does each start. Its log stays open meanwhile. A leader steps aside only for a follower
 * that has shown that it is fitter, and names that follower to the controller.
 *
 * <p>A follower on Kafka or on a release up to 1.4.0 tells no {@code Fitness}. It counts as a successor if it delivers
 * the asked records, if it responds for an empty log, or if Kafka's ACLs forbid the read.
 *
 * <h2>What a replica does when</h2>
 *
 * <dl>
 *   <dt>a follower's committed records are damaged
 *   <dd>The follower fetches only those, from the leader or else any running replica, and swaps the segment. It stays in
 *       sync, and clients notice nothing. Until the swap, the log does not move to another log directory, and is compacted
 *       only on a full disk. A read that the disk has refused is also tried again every 10 s.
 *   <dt>the leader's committed records are damaged
 *   <dd>The leader repairs from its followers in the same way. Readers of the damaged offsets get {@code
 *       KAFKA_STORAGE_ERROR} and retry; writes and other reads go on. If the repair lacks a source or room, or takes over
 *       5 s (60 s if {@code min.insync.replicas} needs this replica), the leader steps aside for an in-sync follower
 *       that lacks fewer records. It returns at once, and goes on with the repair as a follower. A leader without such a
 *       follower keeps the lead.
 *   <dt>records above the high watermark are damaged
 *   <dd>The replica stays in sync, and repairs them once they are committed. A truncation after an election may remove
 *       them first. If the damage keeps a follower from fetching, the follower steps aside, truncates the damaged tail,
 *       returns, and fetches the records again.
 *   <dt>no running replica has the damaged records
 *   <dd>The repair asks again after pauses of up to a minute, and readers of these offsets keep retrying. A replica that
 *       returns with the records ends the wait. With {@code unclean.leader.election.enable}, readers skip the range after 30 s,
 *       but the log keeps its damage, so that a returning replica still repairs it.
 *   <dt>an operator runs {@code ottla give-up} for such records
 *   <dd>The leader writes its segment without them, the other damaged replicas repair from the leader, and readers go on.
 *       A replica that was down with a sound copy keeps that copy, and rejoins the ISR as usual. The others do not fetch the
 *       records again, so consumers get them only while that replica leads.
 *   <dt>a log from Kafka has a gap between two segments
 *   <dd>Such a log has no list of its segments, so a segment may be lost, or the records never existed. Readers wait at
 *       the gap until the other replicas have told whether they have records there. If one has, the gap is damage.
 *   <dt>a tiered follower has lost the producers' snapshot of its first local segment
 *   <dd>The follower steps aside, truncates its whole local log, and copies the records that come after the uploaded ones.
 *   <dt>the partition has no other replica
 *   <dd>Nothing is repaired until an operator gives the records up. Readers of the damage get {@code CORRUPT_MESSAGE}, and
 *       can seek past it.
 *   <dt>the disk has no room for the repair
 *   <dd>The repair waits for room for one segment, for which it may use {@code ottla.disk.reserve.bytes}. The replica
 *       keeps its damage and stays in sync; a leader may step aside for a moment. Compaction works on the log's other
 *       segments. If that frees too little, the operator must make room.
 *   <dt>the disk is full
 *   <dd>If the other in-sync replicas are enough for {@code min.insync.replicas}, the replica steps aside and stays out,
 *       and producers go on with the others. It returns when it has room, or the ISR falls below the minimum, or else
 *       for another try after 20 s to 10 minutes. If the others are not enough, it stays. So does a leader whose
 *       followers are full too. Reads then go on, and writes fail until there is room.
 *   <dt>each write to the disk takes seconds
 *   <dd>The rules of a full disk hold, but the replica first makes sure that the others are faster. It steps aside after
 *       6 s if followers have proved much faster. Without that proof it waits 20 s, and needs two others in sync.
 *   <dt>the node is killed during a repair
 *   <dd>The start finds the old segment or the new one, and deletes a half-written one. Only that segment is done again.
 *   <dt>a replica of a compacted topic returns after a month
 *   <dd>The others have kept tombstones for {@code ottla.tombstone.hold.ms}, a week by default. If the leader has removed
 *       none since the replica's end, the replica just catches up. Otherwise it stops fetching at the first gap in the
 *       leader's offsets, rebuilds its stale log, and then catches up.
 * </dl>
 *
 * <h2>Holes</h2>
 *
 * A hole is a damaged range that no running replica has. After {@code ottla give-up}, the leader's repair leaves the
 * hole out. Readers wait for that repair, since it may put transaction markers into the hole. There is one exception.
 * The repair may need other records from a follower, which delivers only committed records, and so must first pass the
 * hole. Readers then skip the hole at once. If the hole has a marker, that follower can give the transaction another
 * outcome than its leader.
 *
 * <p>A lost segment may have held an abort marker. So {@code read_committed} consumers are refused the transactions
 * that may have ended there, unless the topic allows unclean elections. Searches by time, uploads and the aborts of
 * orphaned transactions also wait at missing records.
 *
 * <h2>Classes</h2>
 *
 * <pre>
 *   ShardRepairs ──events──► TroubleMachine: all states and transitions (RepairState, Presence)
 *        │                      ▲ Situation     │ Action
 *        └──each 250 ms──► TroubledReplica ◄────┘
 *                               ├─ RepairJob ─► RepairAttempt ─► RangeSource, RebuildSource: write and swap a segment
 *                               ├─ Holes ─► HoleSurvey: records that no running replica has
 *                               ├─ SuccessorSearch: could a follower lead better?
 *                               └─ GapCheck: is a gap damage at all?
 * </pre>
 */
package io.ottla.broker.data.repair;
