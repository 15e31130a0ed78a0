/**
 * Repairs the damaged or stale log of a replica, and takes a replica out of the way while it holds up the others.
 *
 * <h2>One way to repair</h2>
 *
 * A repair writes one segment beside the log, and then swaps it in. The segment gets its own sound batches, and those of
 * another replica in the place of the rest. The replica goes on leading or following, and needs room for one segment. If
 * one segment is not enough, a <em>rebuild</em> chains such repairs up to the log's end, and stores its progress in a
 * file's name. It has four causes:
 *
 * <ul>
 *   <li>The log is stale. All its records are taken from the leader.
 *   <li>An unfinished copy has skipped values for later ones, which an unclean election has lost. The follower catches up,
 *       and then takes the copied part from the leader again.
 *   <li>No replica's records fit the damaged range, since the logs were compacted at other times. The leader's records
 *       are taken from the start of a compacted log up to the damage, or up to the last tombstone that this log has removed.
 *   <li>The producers' state was read from the damaged batches. The later segments are copied locally to read it again.
 * </ul>
 *
 * Two kinds of follower are truncated instead, while they are neither in sync nor eligible: one whose damaged tail keeps
 * it from following, and a tiered one that has lost the producers' snapshot at its first local segment. That one begins
 * again after the bucket. Other damage above the high watermark waits until it is committed, or goes with an ordinary
 * truncation.
 *
 * <h2>Stepping aside</h2>
 *
 * A replica <em>steps aside</em> by telling the controller that it lies in the log directory {@code LOST} (KIP-858). Any
 * controller, also Kafka's, then takes it out of the in-sync replicas and moves the lead. It returns by naming its real
 * directory, and its log stays open meanwhile.
 *
 * <h2>What a replica does when</h2>
 *
 * <dl>
 *   <dt>a bit flips in a follower's old segment
 *   <dd>A read or the weekly scrub notes the damaged offsets. The follower fetches only those, from the leader or else any
 *       running replica, and swaps the segment. It stays in sync. Until the swap, its log is not moved, and is compacted
 *       only on a full disk.
 *   <dt>the same happens on the leader
 *   <dd>The leader repairs from its followers in the same way. Readers of the damaged offsets get a storage error and
 *       retry; writes and other reads go on. If the repair waits, or takes over 5 s (60 s if writes need this replica), the
 *       leader steps aside for an in-sync follower, returns at once, and goes on with the repair as a follower.
 *   <dt>a segment is lost, or the disk refuses a read
 *   <dd>Both count as damage. A refused read is tried again every 10 s, and its damage ends if that succeeds. A gap that
 *       no list of segments explains is in doubt: readers wait until the other replicas have told if they have records there.
 *   <dt>all running replicas lack the range
 *   <dd>The repair asks again after pauses of up to a minute, and readers wait. The lead passes round the in-sync replicas;
 *       the last one keeps it. Nothing is dropped until an operator runs {@code ottla give-up}: the leader then writes its
 *       segment without the range, and the others repair from it. With {@code unclean.leader.election.enable}, readers
 *       skip the range after 30 s, but the log keeps its damage, so that a returning replica still repairs it.
 *   <dt>the partition has no other replica
 *   <dd>Nothing is repaired. Readers of the damage get {@code CORRUPT_MESSAGE}, and can seek past it.
 *   <dt>the disk has no room for the repair
 *   <dd>The repair waits for room for one segment, for which it may use the disk's reserve. It deletes nothing to get it,
 *       but on a full disk, compaction works on the log's other segments. The replica keeps its damage and stays in sync;
 *       a leader hands over.
 *   <dt>the disk refuses new records
 *   <dd>The replica steps aside if writes go on without it, and returns at once when they need it. It also returns
 *       once it has room, and for another try after 20 s to 10 minutes.
 *   <dt>each write takes seconds
 *   <dd>The replica stays aside as for a full disk: after 6 s if followers have proved much faster, or else after 20 s if
 *       none has proved as slow and two others are in sync. A replica that {@code min.insync.replicas} needs does not leave.
 *   <dt>the node is killed in the middle
 *   <dd>The start finds the old segment or the new one, and deletes a half-written one. The ledger still has the damage,
 *       and the file {@code rebuild-…} the progress, so only that segment is done again. A rebuild starts over only if
 *       the leader may have removed tombstones or markers that the done part needs. An absence is not stored: the start
 *       reports the replica in its directory.
 *   <dt>a compacted replica returns after a month
 *   <dd>The others have kept tombstones for {@code ottla.tombstone.hold.ms}, a week by default. If the leader has removed
 *       none since the replica's end, it just catches up. Otherwise its follower stops at the first gap: the log is stale.
 *       It stays out of sync, and is rebuilt from its start with the leader's records. Then it catches up.
 * </dl>
 *
 * <h2>Classes</h2>
 *
 * <pre>
 *   ShardRepairs ──events──► TroubleMachine: all states and transitions (RepairState, Presence)
 *        │                      ▲ Situation     │ Action
 *        └──each 250 ms──► TroubledReplica ◄────┘
 *                               ├─ RepairJob ─► RepairAttempt ─► RangeSource, RebuildSource: write and swap a segment
 *                               ├─ Holes ─► HoleSurvey: records that no running replica has
 *                               └─ GapCheck: is a gap damage at all?
 * </pre>
 */
package io.ottla.broker.data.repair;
