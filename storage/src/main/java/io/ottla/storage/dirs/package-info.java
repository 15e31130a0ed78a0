/**
 * The data folders ({@code log.dirs}). {@link io.ottla.storage.dirs.FoundFolders} checks the folders at a start. {@link
 * io.ottla.storage.dirs.LogDirs} manages the folders while the broker runs. A data folder contains:
 *
 * <pre>
 *   .lock                              locked while a broker uses the folder
 *   meta.properties                    cluster, node and folder id
 *   .kafka_cleanshutdown               exists only after a clean stop, until the next start
 *   recovery-point-offset-checkpoint   for each partition: records below this offset are on disk
 *   log-start-offset-checkpoint        for each partition: where the log starts
 *   replication-offset-checkpoint      for each partition: the high watermark
 *   cleaner-offset-checkpoint          for each partition: the log is compacted up to here
 *   &lt;topic&gt;-&lt;n&gt;/                       a partition; {@code partition.metadata} has the topic's id
 *   &lt;topic&gt;-&lt;n&gt;.&lt;id&gt;-future/           a copy of a log that is moving here from another data folder
 *   &lt;topic&gt;-&lt;n&gt;.&lt;id&gt;-delete/           to be deleted
 *   &lt;topic&gt;-&lt;n&gt;.&lt;id&gt;-stray/            unknown to the cluster, or a removed log's files of a reversal
 * </pre>
 *
 * <p>In these names, {@code <n>} is the partition's number. {@code <id>} makes the folder's name unique. When a copy
 * replaces a log, the old log's folder is renamed to {@code <topic>-<n>.<id>-delete}, with the id of the copy. If the
 * broker stops before the copy is renamed too, the next start finds the right copy by this id.
 *
 * <pre>
 *   Ottla's own files   writer          moment                           fsync   if it is missing
 *   ottla-ledger        FolderLedger    start, stop, a log's new mark    yes     the logs are unsure
 *   ottla-cache-id      CacheWitness    after a run's first ledger       no      a kill counts as a power failure
 *   ottla-failed-sync   FailedSyncMark  when the disk fails              no      logs without flushes trust the cache
 *   ottla-clock         ClockFiles      start, then every ten minutes    yes     a lone broker trusts its clock
 *   topic-use           UseFile         as topics are used               yes     their use is known from now on
 *   scrub-checkpoint    ScrubPosition   as the scrubber advances         yes     a new round begins
 *   metadata-spare      DiskWithSpare   after syncs of the metadata log  yes     it grows again
 *   run_ottla_remote_*  KafkaBarrier    while remote data is unexported  yes     Kafka can start
 *   ottla-journal/      Journal         when two logs await flushes      yes     the marked logs are unsure
 *   &lt;log&gt;/journaled-*   JournaledEnd    before a segment's first entry   yes     its entries are not applied
 *   &lt;log&gt;/segment-list  SegmentListFile with each change of the segments yes     a start makes one from the files
 *   &lt;log&gt;/log-start-*   MarkFiles       after the start has moved        no      the checkpoint tells the start
 *   &lt;log&gt;/gap-source-*  MarkFiles       before a leader's gap is copied  no      an unfinished copy passes for whole
 *   &lt;log&gt;/removed-*     LogMarks        before a swap or a copied gap    no      the cleaner's checkpoint serves
 *   &lt;log&gt;/cleaned-*     LogMarks        before a copy's first records    no      an unfinished copy begins again
 *   &lt;log&gt;/arrival-*     LogArrivals     before old records are appended  no      they expire by their timestamps
 *   &lt;log&gt;/rebuild-*     MarkFiles       as a rebuild advances            no      the rebuild stays unfinished
 * </pre>
 *
 * <h2>After a failed fsync</h2>
 *
 * Linux keeps the pages of a failed writeback readable, but never writes them. So a start after a crash writes the
 * records above the recovery point again, and forces them. It does so for logs with {@code flush.messages} or
 * {@code flush.ms}, and for all logs if {@code ottla-failed-sync} exists. After a known failure, the start first evicts
 * those pages. Otherwise ext4 writes their blocks, but leaves them marked as unwritten, and they later read as zeros.
 *
 * <h2>Checksums</h2>
 *
 * A wrong log start would delete records on all replicas. So on a cluster's node, {@code log-start-offset-checkpoint}
 * ends with a checksum, and a file that fails the check is ignored. Records that DeleteRecords has removed can then
 * show again. The cluster id is stored only in {@code meta.properties}, so a changed letter goes unnoticed on a node
 * with one log directory.
 */
package io.ottla.storage.dirs;
