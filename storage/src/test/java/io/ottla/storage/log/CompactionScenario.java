package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.compaction.Compaction;
import io.ottla.storage.compaction.DirtyRange;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.append.AppendRequest;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.Verification;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs random steps on a data folder with one compacted partition. After a crash, it checks that each key still
 * has its last value.
 */
final class CompactionScenario extends CrashScenario {
    private static final long PRODUCER = 7;
    private static final long TRANSACTIONAL_PRODUCER = 8;
    private static final LogConfig CONFIG = LogConfig.of(Map.of(
            "cleanup.policy", "compact",
            "segment.bytes", "700",
            "index.interval.bytes", "200",
            "min.cleanable.dirty.ratio", "0",
            "delete.retention.ms", "15",
            "file.delete.delay.ms", "50"));

    /** @param value null for a tombstone */
    private record Written(long offset, String value) {}

    /** The last written value of each key, with its offset. It must survive a kill of the process. */
    private final TreeMap<String, Written> written = new TreeMap<>();
    /** The last flushed value of each key, with its offset. It must survive a power failure. */
    private final TreeMap<String, Written> durable = new TreeMap<>();
    /** The records of the open transaction. */
    private final TreeMap<String, Written> undecided = new TreeMap<>();
    /** All values that were ever written, by key and offset. */
    private final Map<String, Map<Long, List<String>>> ever = new HashMap<>();

    private int sequence;
    private int values;
    /** True if there may be a transaction whose end was not written. */
    private boolean mayBeOpen;

    CompactionScenario(long seed, SimulatedDisk disk) {
        super(seed, disk, CONFIG);
    }

    @Override
    void step() throws Exception {
        switch (random.nextInt(15)) {
            case 0, 1, 2, 3, 4 -> append();
            case 5, 6 -> flush();
            case 7, 8 -> compact();
            case 9 -> checkpoint();
            case 10 -> deleteDueFiles();
            case 11, 12 -> appendInTransaction();
            case 13 -> endTransaction(random.nextInt(3) > 0);
            default -> {
                if (random.nextInt(3) == 0) {
                    restart();
                }
            }
        }
    }

    private void append() {
        TreeMap<String, Written> staged = new TreeMap<>();
        long offset = log.logEndOffset();
        for (int i = random.nextInt(4); i >= 0; i--) {
            BatchBuilder batch = new BatchBuilder().producer(PRODUCER, (short) 0, sequence);
            for (int j = random.nextInt(3); j >= 0; j--) {
                addRecord(batch, offset, staged);
                offset++;
                sequence++;
            }
            StageResult result = log.stage(batch.build(), AppendOrigin.CLIENT, 0, nowMs);
            assertThat(result).isInstanceOf(StageResult.Appended.class);
        }
        log.write();
        written.putAll(staged);
        log.updateHighWatermark(log.logEndOffset());
    }

    private void addRecord(BatchBuilder batch, long offset, Map<String, Written> staged) {
        String key = "k" + random.nextInt(8);
        String value = random.nextInt(3) == 0 ? null : "v" + values++ + "x".repeat(random.nextInt(60));
        batch.append(nowMs, bytes(key), value == null ? null : bytes(value));
        staged.put(key, new Written(offset, value));
        ever.computeIfAbsent(key, any -> new HashMap<>())
                .computeIfAbsent(offset, any -> new ArrayList<>())
                .add(value);
    }

    private void appendInTransaction() {
        mayBeOpen = true;
        int next = log.producers()
                .producer(TRANSACTIONAL_PRODUCER)
                .map(producer -> producer.lastSequence() + 1)
                .orElse(0);
        BatchBuilder batch = new BatchBuilder()
                .producer(TRANSACTIONAL_PRODUCER, (short) 0, next)
                .transactional();
        TreeMap<String, Written> staged = new TreeMap<>();
        addRecord(batch, log.logEndOffset(), staged);
        AppendRequest request = new AppendRequest(AppendOrigin.CLIENT, 0, nowMs, Verification.NOT_ASKED_FOR, (short) 0);
        assertThat(log.stage(batch.build(), request)).isInstanceOf(StageResult.Appended.class);
        log.write();
        undecided.putAll(staged);
        log.updateHighWatermark(log.logEndOffset());
    }

    private void endTransaction(boolean commit) {
        if (log.producers().firstUndecidedOffset().isEmpty()) {
            return;
        }
        // The log writes a marker as soon as it is staged.
        log.stage(
                LogTestBed.marker(TRANSACTIONAL_PRODUCER, (short) 0, commit, nowMs),
                new AppendRequest(AppendOrigin.COORDINATOR, 0, nowMs));
        if (commit) {
            undecided.forEach((key, record) ->
                    written.merge(key, record, (one, other) -> one.offset() > other.offset() ? one : other));
        }
        undecided.clear();
        mayBeOpen = false;
        log.updateHighWatermark(log.logEndOffset());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    void allIsDurable() {
        durable.clear();
        durable.putAll(written);
    }

    private void compact() {
        log.updateHighWatermark(log.logEndOffset());
        Optional<DirtyRange> due = log.compactor().due(nowMs);
        if (due.isPresent()) {
            // The smaller map has six slots for eight keys, so that a compaction may cover only a part of the log.
            long mapBytes = random.nextBoolean() ? 1 << 16 : 24 * 6;
            CompactionTask task = log.compactor()
                    .begin(due.get(), new Compaction.Tools(disk, mapBytes, 0.9, 300, 1 << 20, bytes -> {}), nowMs);
            boolean more = true;
            while (more) {
                CompactionTask.Step step = task.next();
                // The task catches every error, also the one that stands for the death of the process.
                if (step instanceof CompactionTask.Step.Damaged damaged
                        && damaged.damage() instanceof SimulatedCrash crash) {
                    throw crash;
                }
                more = log.compactor().take(task, step, nowMs);
            }
        }
    }

    @Override
    void checkAfterPowerLoss() throws Exception {
        check(durable);
        adopt();
    }

    @Override
    void checkAfterKill() throws Exception {
        if (!mayBeOpen) {
            assertThat(log.producers().firstUndecidedOffset())
                    .as("the transaction has ended")
                    .isEmpty();
        }
        check(written);
        adopt();
    }

    private void check(Map<String, Written> kept) throws Exception {
        // Aborts a transaction that the crash left open.
        endTransaction(false);
        assertThat(disk.list(DIR.resolve("t-0")))
                .noneMatch(name -> name.endsWith(".cleaned") || name.endsWith(".swap") || name.endsWith(".deleted"));
        Map<String, Written> found = readAll();
        found.forEach((key, last) -> assertThat(ever.get(key).get(last.offset()))
                .as("the value was once written")
                .contains(last.value()));
        kept.forEach((key, last) -> {
            Written now = found.get(key);
            if (now == null) {
                assertThat(last.value()).as("%s is missing", key).isNull();
            } else {
                assertThat(now.offset()).as("%s has its last value", key).isGreaterThanOrEqualTo(last.offset());
            }
        });
    }

    /** After a crash, replaces the expected records by those in the log. */
    private void adopt() {
        written.clear();
        written.putAll(readAll());
        durable.clear();
        undecided.clear();
        log.producers().producer(PRODUCER).ifPresent(producer -> sequence = producer.lastSequence() + 1);
        if (log.producers().producer(PRODUCER).isEmpty()) {
            sequence = 0;
        }
    }

    private boolean isAborted(RecordBatch batch) {
        return batch.isTransactional()
                && log.abortedTransactions(batch.baseOffset(), batch.nextOffset()).stream()
                        .anyMatch(aborted -> aborted.firstOffset() <= batch.baseOffset()
                                && aborted.lastOffset() >= batch.baseOffset());
    }

    /** The last record of each key, without those of aborted transactions. */
    private Map<String, Written> readAll() {
        Map<String, Written> found = new TreeMap<>();
        long next = log.logStartOffset();
        while (next < log.logEndOffset()) {
            LogSlice slice = (LogSlice) log.read(next, 1, AtLeast.ONE_BATCH, log.logEndOffset());
            ByteBuffer bytes = LogTestBed.bytes(slice);
            slice.release();
            if (!bytes.hasRemaining()) {
                break;
            }
            RecordBatch batch = RecordBatch.at(bytes, 0);
            if (!batch.isControl() && !isAborted(batch)) {
                for (BatchRecord record : LogTestBed.records(bytes)) {
                    String value = record.value() == null ? null : LogTestBed.text(record.value());
                    found.put(LogTestBed.text(record.key()), new Written(record.offset(), value));
                }
            }
            next = batch.nextOffset();
        }
        return found;
    }
}
