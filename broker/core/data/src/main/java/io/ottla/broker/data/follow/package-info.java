/**
 * Copies partitions from their leaders on other brokers.
 *
 * <pre>
 *   PartitionTable ──changed partitions──► ShardFollower ──► LeaderCopy, one for each leader
 *                                                               │ in sync, or catching up (Backlogs)
 *                                                               ▼
 *                                                            LeaderFetcher, one for each of the two
 *                                                               │ FetchRequest: where each log ends (LeaderSession)
 *                                                               ▼
 *                                                            LeaderConnections ──► lane ──► leader
 *                                                               │ FetchResponse
 *                                                               ▼
 *                                                            ResponseCheck, for each partition
 *                                                               │ Verdict
 *                                                               ▼
 *                                                            LogCopier: append; LogRepair: truncate, restart or skip
 * </pre>
 *
 * <p>Each {@link io.ottla.broker.shard.Shard} copies its own partitions. It appends all batches of an answer before it
 * sends the next request, because that request tells the leader that this broker has the batches. {@code FollowerCuts}
 * keeps the records that are cut off, if they may be committed.
 *
 * <p>Begin with {@code FollowState}, which lists a partition's states and transitions, and with the transcripts in
 * {@code src/test/resources/transcripts/follower}. A new kind of response gets a rule in {@code ResponseCheck}, and a
 * transcript.
 *
 * <p>A compacted log stops at a gap that may have held a tombstone or a marker ({@code GapPermit}). It is then stale, and
 * {@code data.repair} rebuilds it. A log that has passed a gap depends on the records that replaced those in it. Until
 * it has them, it asks each new leader for them before its first fetch ({@code LogRepair.checkGaps}), and is rebuilt
 * if they are lost.
 *
 * <p>A replica that is out of sync fetches over separate lanes, so that no acknowledgement waits for its history. If it
 * lacks more than 8 times {@code replica.fetch.max.bytes}, it needs one of four places for its leader. Internal topics
 * come first, then the smallest ISR, then the smallest lag. A waiting replica asks for one byte every 5 s, so that the
 * leader keeps its tombstones and can finish a DeleteRecords.
 *
 * <p>An election can choose a log that lacks acknowledged records. So a follower saves the records that it truncates,
 * and waits if it has no room for them. Only an in-sync follower that truncates above its high watermark saves nothing,
 * so that a failover stays fast.
 */
package io.ottla.broker.data.follow;
