package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.DiskMeter;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The writes of a compaction follow its changes, and the log's owner reads nothing that grows with the log. */
class CompactionCostTest {
    private static final String VALUE = "v".repeat(1_000);

    private static LogTestBed open(int segmentBytes) {
        LogTestBed bed = LogTestBed.simulated(1)
                .with("cleanup.policy", "compact")
                .with("segment.bytes", segmentBytes)
                .with("min.cleanable.dirty.ratio", 0)
                .open();
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
        return bed;
    }

    private static int count(LogTestBed bed, Operation counted, String suffix, Runnable work) {
        int[] calls = {0};
        bed.simulatedDisk().inject((operation, path) -> {
            calls[0] += operation == counted && path.toString().endsWith(suffix) ? 1 : 0;
            return Optional.empty();
        });
        work.run();
        bed.simulatedDisk().heal();
        return calls[0];
    }

    private static void compact(LogTestBed bed) {
        bed.log.roll(bed.nowMs);
        assertThat(bed.compact()).isTrue();
    }

    /** The log has many full segments, or one that could take the new records. Some batches are only headers. */
    @ParameterizedTest
    @CsvSource({"300, 10000", "3000, 10000", "300, 100000000", "3000, 100000000"})
    void unchangedSegmentsAreNotCopied(int keys, int segmentBytes) {
        LogTestBed bed = open(segmentBytes);
        for (int i = 0; i < keys; i++) {
            bed.append(bed.keyed("key " + i, "old").producer(i, (short) 0, 0));
            bed.append(bed.keyed("key " + i, VALUE));
        }
        compact(bed);
        bed.append(bed.keyed("new", "1"));
        bed.append(bed.keyed("new", "2"));

        assertThat(count(bed, Operation.WRITE, ".log.cleaned", () -> compact(bed)))
                .isBetween(1, 10);
        assertThat(bed.describe()).hasSize(2 * keys + 1);
    }

    @Test
    void checksAndSwapsAllocateNoMoreInALongerLog() {
        List<Long> small = heapOfCheckAndOfEachSwap(200);
        List<Long> large = heapOfCheckAndOfEachSwap(2_000);
        assertThat(large.getFirst()).isLessThan(small.getFirst() + 2_000);
        assertThat(large.getLast()).isLessThan(2 * small.getLast());
    }

    private static List<Long> heapOfCheckAndOfEachSwap(int segments) {
        DiskMeter meter = new DiskMeter();
        LogTestBed bed = open(100);
        bed.disk = meter.around(bed.disk);
        bed.restart();
        for (int i = 0; i < segments; i++) {
            bed.append(bed.keyed("key " + i, "1", "key " + i, "2"));
        }
        bed.log.flushes().flushAll();
        long ofSwaps = meter.of(() -> compact(bed)).heapBytes();
        return List.of(meter.of(() -> bed.log.compactor().due(bed.nowMs)).heapBytes(), ofSwaps / segments);
    }

    @Test
    void segmentsThatAreLeftAloneStayFew() {
        LogTestBed bed = open(100_000_000);
        for (int i = 0; i < 40; i++) {
            bed.append(bed.keyed("key " + i, VALUE.repeat(100)));
            compact(bed);
            assertThat(bed.log.segmentCount()).isLessThan(7);
        }
    }

    /** Each transaction ends in the segment after its record. */
    @ParameterizedTest
    @ValueSource(ints = {20, 200})
    void theOwnerReadsNoAbortedTransactions(int transactions) {
        LogTestBed bed = open(200);
        bed.append(bed.keyed("key", "committed"));
        for (int i = 0; i < transactions; i++) {
            bed.append(bed.keyed("key", "aborted").producer(i, (short) 0, 0).transactional());
            bed.log.roll(bed.nowMs);
            bed.stage(LogTestBed.marker(i, (short) 0, false, bed.nowMs), AppendOrigin.COORDINATOR);
        }
        bed.log.roll(bed.nowMs);
        bed.log.flushes().flushAll();
        bed.log.updateHighWatermark(bed.log.logEndOffset());
        LogCompactor compactor = bed.log.compactor();
        List<CompactionTask> begun = new ArrayList<>();

        assertThat(count(
                        bed,
                        Operation.READ,
                        ".txnindex",
                        () -> begun.add(compactor.begin(
                                compactor.due(bed.nowMs).orElseThrow(), bed.tools(1 << 20), bed.nowMs))))
                .isZero();
        bed.run(begun.getFirst());
        assertThat(String.join(" ", bed.describe())).contains("committed").doesNotContain("aborted");
    }
}
