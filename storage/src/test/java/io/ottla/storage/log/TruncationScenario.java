package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * For {@link CrashTest}: appends, truncates and applies retention. Knows which records
 * a crash must not lose.
 */
final class TruncationScenario extends CrashScenario {
    private static final long PRODUCER = 7;
    private static final LogConfig CONFIG = LogConfig.of(Map.of(
            "segment.bytes", "1200",
            "index.interval.bytes", "200",
            "retention.bytes", "4000",
            "file.delete.delay.ms", "50"));

    /** The records of the log, by offset. */
    private final TreeMap<Long, String> written = new TreeMap<>();
    /** The records that must survive a power failure. */
    private final TreeMap<Long, String> durable = new TreeMap<>();
    /** All values that were ever written at an offset. */
    private final Map<Long, Set<String>> ever = new HashMap<>();

    /** Offsets whose records were lost in a power failure, while later records survived in the next segment. */
    private final Set<Long> holes = new HashSet<>();

    private int epoch;
    private int sequence;
    /** The highest offset at which the log may start after a crash. */
    private long startMax;

    TruncationScenario(long seed, SimulatedDisk disk) {
        super(seed, disk, CONFIG);
    }

    @Override
    void step() throws Exception {
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3, 4 -> append();
            case 5, 6 -> flush();
            case 7 -> truncate();
            case 8 -> retention();
            case 9 -> checkpoint();
            case 10 -> deleteDueFiles();
            default -> {
                if (random.nextInt(3) == 0) {
                    restart();
                }
            }
        }
    }

    private void append() {
        epoch += random.nextInt(10) == 0 ? 1 : 0;
        TreeMap<Long, String> staged = new TreeMap<>();
        long end = log.logEndOffset();
        for (int i = random.nextInt(4); i >= 0; i--) {
            int records = 1 + random.nextInt(3);
            BatchBuilder batch = new BatchBuilder().producer(PRODUCER, (short) 0, sequence);
            long first = end + staged.size();
            for (int j = 0; j < records; j++) {
                String value = epoch + " " + sequence + " " + "x".repeat(random.nextInt(80));
                batch.append(nowMs, null, value.getBytes(StandardCharsets.UTF_8));
                staged.put(first + j, value);
                holes.remove(first + j);
                ever.computeIfAbsent(first + j, offset -> new HashSet<>()).add(value);
                sequence++;
            }
            StageResult result = log.stage(batch.build(), AppendOrigin.CLIENT, epoch, nowMs);
            assertThat(result).isInstanceOf(StageResult.Appended.class);
        }
        log.write();
        written.putAll(staged);
    }

    @Override
    void allIsDurable() {
        durable.clear();
        durable.putAll(written);
    }

    private void truncate() {
        if (written.isEmpty() || random.nextInt(3) > 0) {
            return;
        }
        long to = Math.max(log.logStartOffset(), log.logEndOffset() - random.nextInt(25));
        to = batchStart(to);
        durable.tailMap(to, true).clear();
        written.tailMap(to, true).clear();
        log.truncateTo(to, nowMs);
        sequence = written.isEmpty() ? 0 : sequenceOf(written.lastEntry().getValue()) + 1;
        if (written.isEmpty()) {
            // The next batch has sequence 0. The log would refuse it if it still knew the producer's last sequence.
            startMax = Math.max(startMax, to);
            log.truncateFullyAndStartAt(to, nowMs);
        }
        checkpoint();
    }

    private long batchStart(long offset) {
        if (offset >= log.logEndOffset()) {
            return offset;
        }
        List<BatchRecord> records = records(offset, 1);
        return records.isEmpty() ? offset : records.getFirst().offset();
    }

    private void retention() {
        log.updateHighWatermark(log.logEndOffset());
        if (random.nextBoolean()) {
            long to = Math.min(log.logEndOffset(), log.logStartOffset() + random.nextInt(8));
            forgetBelow(to);
            log.advanceLogStartOffset(to);
        }
        if (random.nextInt(3) == 0) {
            // The segments before the log's start remain until the next retention.
            return;
        }
        // If a crash interrupts retention, the log may start at any offset up to its present end.
        startMax = Math.max(startMax, log.logEndOffset());
        log.retention().apply(nowMs);
        forgetBelow(log.logStartOffset());
    }

    private void forgetBelow(long offset) {
        startMax = Math.max(startMax, offset);
        written.headMap(offset, false).clear();
        durable.headMap(offset, false).clear();
    }

    @Override
    void checkAfterPowerLoss() throws Exception {
        check(durable);
        adopt();
    }

    @Override
    void checkAfterKill() throws Exception {
        check(written);
        adopt();
    }

    private void check(NavigableMap<Long, String> kept) {
        Map<Long, String> found = readAll();
        assertThat(log.logStartOffset()).isLessThanOrEqualTo(startMax);
        kept.tailMap(log.logStartOffset(), true)
                .forEach((offset, value) -> assertThat(found).containsEntry(offset, value));
        long keptEnd = kept.isEmpty() ? log.logStartOffset() : kept.lastKey() + 1;
        for (long offset = log.logStartOffset(); offset < keptEnd; offset++) {
            assertThat(found.containsKey(offset) || holes.contains(offset))
                    .as("a record at offset %s", offset)
                    .isTrue();
        }
        found.forEach((offset, value) -> {
            assertThat(ever.getOrDefault(offset, Set.of())).contains(value);
            assertThat(log.epochs().at(offset)).hasValue(epochOf(value));
        });
        found.forEach((offset, value) -> {
            List<BatchRecord> read = records(offset, 1);
            assertThat(read.getLast().offset()).isGreaterThanOrEqualTo(offset);
        });
    }

    /** Continues with the records that were found. */
    private void adopt() {
        written.clear();
        written.putAll(readAll());
        durable.keySet().retainAll(written.keySet());
        for (long offset = log.logStartOffset(); offset < log.logEndOffset(); offset++) {
            if (!written.containsKey(offset)) {
                holes.add(offset);
            }
        }
        if (!written.isEmpty()) {
            String last = written.lastEntry().getValue();
            sequence = sequenceOf(last) + 1;
            epoch = Math.max(epoch, epochOf(last));
            assertThat(log.producers().producer(PRODUCER))
                    .hasValueSatisfying(
                            producer -> assertThat(producer.lastSequence()).isEqualTo(sequence - 1));
        } else {
            startMax = Math.max(startMax, log.logEndOffset());
            log.truncateFullyAndStartAt(log.logEndOffset(), nowMs);
            sequence = 0;
        }
    }

    private Map<Long, String> readAll() {
        Map<Long, String> found = new TreeMap<>();
        long next = log.logStartOffset();
        while (next < log.logEndOffset()) {
            List<BatchRecord> records = records(next, 500);
            if (records.isEmpty()) {
                break;
            }
            for (BatchRecord record : records) {
                if (record.offset() >= log.logStartOffset()) {
                    found.put(record.offset(), LogTestBed.text(record.value()));
                }
            }
            next = records.getLast().offset() + 1;
        }
        return found;
    }

    private List<BatchRecord> records(long offset, int maxBytes) {
        LogSlice slice = (LogSlice) log.read(offset, maxBytes, AtLeast.ONE_BATCH, log.logEndOffset());
        ByteBuffer bytes = LogTestBed.bytes(slice);
        slice.release();
        return LogTestBed.records(bytes);
    }

    private static int epochOf(String value) {
        return Integer.parseInt(value.split(" ", -1)[0]);
    }

    private static int sequenceOf(String value) {
        return Integer.parseInt(value.split(" ", -1)[1]);
    }
}
