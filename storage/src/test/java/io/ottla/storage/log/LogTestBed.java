package io.ottla.storage.log;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.compaction.Compaction;
import io.ottla.storage.compaction.DirtyRange;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.storage.log.read.TimestampSearch;
import io.ottla.storage.log.recovery.DroppedPages;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.FilePool;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.TransactionMarker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** A test bed with one log, on a simulated or a real disk. It fills the log, reads it back and restarts it. */
public final class LogTestBed {
    static final Path LOG_DIR = Path.of("/data").toAbsolutePath();
    static final TopicPartition PARTITION = new TopicPartition("t", 0);
    /** Compaction leaves a compressed batch unchanged if it is larger than this after unpacking. */
    static final int UNPACKED_BYTES_MAX = 100_000;

    final Map<String, String> configs = new LinkedHashMap<>();
    public final Path folder;
    public Disk disk;
    public PendingDeletions deletions = new PendingDeletions();
    StateBudget budget = StateBudget.unlimited();
    public FilePool files;
    public PartitionLog log;
    public long nowMs = 1_000_000;
    public final AtomicLong latestExpiryMs = new AtomicLong(Long.MAX_VALUE);
    boolean notesArrivals;
    Optional<Journal> journal = Optional.empty();
    OptionalLong cleanedOffset = OptionalLong.empty();

    LogTestBed(Disk disk, Path logDir) {
        this.disk = disk;
        this.folder = logDir.resolve(PARTITION.toString());
        try {
            disk.createFolders(folder);
            disk.forceDirectory(logDir.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A log on a simulated disk. */
    public static LogTestBed simulated(long seed) {
        return new LogTestBed(new SimulatedDisk(seed), LOG_DIR);
    }

    public LogTestBed with(String name, Object value) {
        configs.put(name, value.toString());
        return this;
    }

    public SimulatedDisk simulatedDisk() {
        return (SimulatedDisk) disk;
    }

    public LogConfig config() {
        return LogConfig.of(configs);
    }

    /** Opens a new log. */
    public LogTestBed open() {
        return open(0, 0, true);
    }

    LogTestBed open(long logStartOffset, long recoveryPoint, boolean clean) {
        return own(recover(logStartOffset, recoveryPoint, clean));
    }

    public RecoveredLog recover(long logStartOffset, long recoveryPoint, boolean clean) {
        return LogRecovery.recover(
                disk,
                new RecoveryRequest(
                        PARTITION,
                        folder,
                        config(),
                        ProducerSettings.DEFAULTS,
                        LogCheckpoint.NONE
                                .withLogStartOffset(logStartOffset)
                                .withRecoveryPoint(recoveryPoint)
                                .withCleanedOffset(cleanedOffset),
                        clean,
                        nowMs,
                        DroppedPages.above(recoveryPoint, config().flushes(), false)));
    }

    /** Recovers the log as one that has other replicas, and a list of segments. */
    RecoveredLog recoverReplica(long recoveryPoint, boolean clean) {
        return recoverReplica(0, recoveryPoint, clean);
    }

    RecoveredLog recoverReplica(long logStartOffset, long recoveryPoint, boolean clean) {
        var request = new RecoveryRequest(
                PARTITION,
                folder,
                config(),
                ProducerSettings.DEFAULTS,
                LogCheckpoint.NONE.withLogStartOffset(logStartOffset).withRecoveryPoint(recoveryPoint),
                clean,
                nowMs,
                DroppedPages.NONE);
        var expected = new ExpectedLog(
                LogCondition.SOUND, 0, Integer.MAX_VALUE, Set.of(Kept.SEGMENT_LIST, Kept.COMPACTION_MARKS));
        return LogRecovery.recover(disk, request, Optional.of(expected));
    }

    /** Opens the log that a recovery has found. */
    LogTestBed own(RecoveredLog found) {
        return own(found, 16);
    }

    LogTestBed own(RecoveredLog found, int maxOpen) {
        files = new FilePool(disk, maxOpen);
        var environment = new LogEnvironment(files, deletions, new Random(1), SpaceReserve.DEFAULT, 1L << 30, budget);
        journal.ifPresent(given -> environment.useJournals(logDir -> Optional.of(given)));
        environment.expireBy(latestExpiryMs::get);
        environment.noteArrivals(notesArrivals);
        log = new PartitionLog(found, config(), environment);
        return this;
    }

    /** Closes the log cleanly and opens it again. */
    public LogTestBed restart() {
        long start = log.logStartOffset();
        long end = log.logEndOffset();
        cleanedOffset = log.compactor().cleanedOffset();
        log.closing().close();
        return open(start, end, true);
    }

    /** Stages and writes one batch; returns the offset of its first record. */
    public long append(String... values) {
        StageResult result = stage(batch(values));
        log.write();
        return ((StageResult.Appended) result).firstOffset();
    }

    public StageResult stage(ByteBuffer batch) {
        return stage(batch, AppendOrigin.CLIENT);
    }

    StageResult stage(ByteBuffer batch, AppendOrigin origin) {
        return log.stage(batch, origin, 0, nowMs);
    }

    /** A batch with a record for each value, with the current time. */
    public ByteBuffer batch(String... values) {
        return builder(values).build();
    }

    public BatchBuilder builder(String... values) {
        BatchBuilder builder = new BatchBuilder();
        for (String value : values) {
            builder.append(nowMs, null, value.getBytes(StandardCharsets.UTF_8));
        }
        return builder;
    }

    /** A batch as a follower receives it: the leader has set the base offset and the leader epoch. */
    ByteBuffer replicated(long offset, int leaderEpoch, String... values) {
        ByteBuffer batch = batch(values);
        RecordBatch.at(batch, 0).stampBaseOffset(offset);
        RecordBatch.at(batch, 0).stampLeaderEpoch(leaderEpoch);
        return batch;
    }

    static ByteBuffer marker(long producerId, short epoch, boolean commit, long nowMs) {
        TransactionMarker marker = new TransactionMarker(commit, 0);
        return new BatchBuilder()
                .producer(producerId, epoch, -1)
                .transactional()
                .control()
                .append(nowMs, marker.key(), marker.value())
                .build();
    }

    /** All values from {@code offset} to the log's end, by offset. */
    public Map<Long, String> readAll(long offset) {
        Map<Long, String> values = new LinkedHashMap<>();
        long next = offset;
        while (next < log.logEndOffset()) {
            List<BatchRecord> records = read(next, 1, log.logEndOffset());
            if (records.isEmpty()) {
                break;
            }
            for (BatchRecord record : records) {
                if (record.offset() >= next) {
                    values.put(record.offset(), text(record.value()));
                }
            }
            next = records.getLast().offset() + 1;
        }
        return values;
    }

    /** The records of all complete batches that one read returns. */
    List<BatchRecord> read(long offset, int maxBytes, long upperBound) {
        ReadResult result = log.read(offset, maxBytes, AtLeast.ONE_BATCH, upperBound);
        LogSlice slice = (LogSlice) result;
        try {
            return records(bytes(slice));
        } finally {
            slice.release();
        }
    }

    static ByteBuffer bytes(LogSlice slice) {
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
        try {
            slice.copyTo(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.flip();
    }

    static List<BatchRecord> records(ByteBuffer batches) {
        List<BatchRecord> records = new ArrayList<>();
        BatchCursor cursor = new BatchCursor(batches);
        while (cursor.advance()) {
            try (RecordReader reader = RecordReader.open(cursor.batch(), 1 << 20)) {
                reader.forEachRemaining(records::add);
            }
        }
        return records;
    }

    static String text(ByteBuffer value) {
        return StandardCharsets.UTF_8.decode(value.duplicate()).toString();
    }

    List<String> names() {
        try {
            return disk.list(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A batch with a record for each pair of key and value. A value may be null. */
    BatchBuilder keyed(String... keysAndValues) {
        BatchBuilder builder = new BatchBuilder();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            builder.append(nowMs, utf8(keysAndValues[i]), utf8(keysAndValues[i + 1]));
        }
        return builder;
    }

    private static byte[] utf8(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    public StageResult append(BatchBuilder batch) {
        StageResult result = stage(batch.build());
        log.write();
        return result;
    }

    /** Compacts the log if that is due; returns whether it was. */
    boolean compact() {
        return compact(1 << 20);
    }

    boolean compact(long mapBytes) {
        log.flushes().flushAll();
        log.updateHighWatermark(log.logEndOffset());
        Optional<DirtyRange> due = log.compactor().due(nowMs);
        due.ifPresent(range -> run(log.compactor().begin(range, tools(mapBytes), nowMs)));
        return due.isPresent();
    }

    Compaction.Tools tools(long mapBytes) {
        return new Compaction.Tools(disk, mapBytes, 0.9, 2000, UNPACKED_BYTES_MAX, bytes -> {});
    }

    void run(CompactionTask task) {
        boolean more = true;
        while (more) {
            more = log.compactor().take(task, task.next(), nowMs);
        }
    }

    /** A line for each batch of the log, with its offsets and records, such as {@code 0..1 0:key=value 1:key=value}. */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        long next = log.logStartOffset();
        while (next < log.logEndOffset()) {
            LogSlice slice = (LogSlice) log.read(next, 1, AtLeast.ONE_BATCH, log.logEndOffset());
            BatchCursor cursor = new BatchCursor(bytes(slice));
            slice.release();
            long before = next;
            while (cursor.advance()) {
                lines.add(describe(cursor.batch()));
                next = cursor.batch().nextOffset();
            }
            if (next == before) {
                break;
            }
        }
        return lines;
    }

    static String describe(RecordBatch batch) {
        StringBuilder text = new StringBuilder()
                .append(batch.baseOffset())
                .append("..")
                .append(batch.lastOffset())
                .append(batch.isControl() ? " control" : "");
        batch.deleteHorizonMs().ifPresent(horizon -> text.append(" horizon ").append(horizon));
        try (RecordReader reader = RecordReader.open(batch, 1 << 20)) {
            reader.forEachRemaining(record -> text.append(" ")
                    .append(record.offset())
                    .append(":")
                    .append(batch.isControl() || record.key() == null ? "" : text(record.key()))
                    .append("=")
                    .append(batch.isControl() || record.value() == null ? "" : text(record.value())));
        }
        return text.toString();
    }

    /** Searches by time. A search that stops early is continued. */
    Optional<FoundOffset> offsetForTimestamp(long timestampMs) {
        return offsetForTimestamp(log, timestampMs);
    }

    static Optional<FoundOffset> offsetForTimestamp(PartitionLog log, long timestampMs) {
        TimestampSearch search = log.search().firstAtOrAfter(timestampMs, 0);
        while (search instanceof TimestampSearch.Unfinished unfinished) {
            search = log.search().firstAtOrAfter(timestampMs, unfinished.nextOffset());
        }
        return search instanceof TimestampSearch.Found found ? Optional.of(found.record()) : Optional.empty();
    }

    void flush() {
        log.flushes().flushAll();
    }

    void deleteDue() {
        deletions.takeDue(nowMs).forEach(deletion -> deletion.run(disk));
    }
}
