/**
 * Copies the records of mirrors. The leader of each partition fetches from the source as a consumer that reads
 * uncommitted records, and its followers copy from it as usual.
 *
 * <pre>
 *   ShardCopier      one for each shard and source: finds the source's leaders, and reports
 *    └ SourceFetcher one for each of those leaders: one request at a time, in a SourceSession
 *       └ Copy       one for each partition: where to ask, and what an answer means
 *          ├ ToldOffset     the source's start and end, once a second response has confirmed them
 *          ├ EndGap         why a compacted source sends no records for its last offsets
 *          └ CopiedBatches  checks the batches, and stages them
 *             └ RebuiltBatches  compares and cuts those that differ in their bytes
 * </pre>
 *
 * <p>The only stored position is the log's end. Nothing here truncates a log.
 *
 * <p>Where the source has deleted offsets that the mirror lacks, the leader appends empty batches and aborts the open
 * transactions. That cannot be taken back. So a gap at the end of a compacted source stays open for an hour, or at most
 * a tenth of {@code delete.retention.ms}. A fetch session tells the new start of an idle partition only once, so the
 * leader begins a new session to confirm that start.
 */
package io.ottla.broker.mirror.copy;
