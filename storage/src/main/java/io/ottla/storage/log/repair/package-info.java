/**
 * Replaces records of a log by those of another replica, one segment at a time. The log goes on taking and serving
 * records meanwhile.
 *
 * <p>{@link io.ottla.storage.log.repair.LogRepairs} begins and ends the repair of a segment on the log's thread. Between the
 * two, other threads run the steps of a {@link io.ottla.storage.log.repair.SegmentRepair}, which writes a new segment beside
 * the old one. Replicas roll at different offsets and compact at different times. So the repair goes by offsets, and
 * {@link io.ottla.storage.log.repair.SourceTerms} says how far the other replica's records may differ.
 *
 * <p>If one segment is not enough, {@link io.ottla.storage.log.repair.LogRebuilds} chains such repairs up to the log's end.
 *
 * <p>The source must have committed the batches, in the expected leader epoch. The repair replays the producers to
 * rebuild the transaction index, and compares the result with the next snapshot of the producers.
 *
 * <p>Kafka must not open a half rebuilt log, since it would lose committed values: the rebuilt part may have records
 * whose tombstones and abort markers the later segments have already removed. So the name of the rebuild's file ends
 * like that of a producer snapshot. Kafka cannot read an offset from that name, and does not start. Kafka also opens
 * directories that end in {@code -stray} or {@code -delete}, so there a clean stop adds {@code .unused} to the name.
 *
 * <p>A follower that must truncate within the part that it has compacted stores the rebuild first, and truncates
 * afterwards. It cannot tell a hole in the leader's log from a gap that compaction has left. So its rebuild saves the
 * batches that the leader lacks, in one {@code .diverged} file for each segment.
 */
package io.ottla.storage.log.repair;
