package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.partition.CopyCheckpoint;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A throttled move keeps its rate, its work and its records through restarts, damage and a lack of room. */
class LongMoveTest {
    private static final String RATE = "replica.alter.log.dirs.io.max.bytes.per.second";
    private static final int VALUE_BYTES = 10_000;
    /** About a record a second. */
    private static final Map<String, String> THROTTLED = Map.of(RATE, "10100");

    private static final String FIRST_SEGMENT = "00000000000000000000.log";

    private SimulatedBroker broker = SimulatedBroker.start(2, THROTTLED);
    private int writes;

    private PartitionLog log(String topic) {
        return broker.partition(topic, 0).log();
    }

    private void create(String topic, int records) {
        broker.createTopic(
                topic,
                1,
                "segment.index.bytes",
                "64",
                "index.interval.bytes",
                "0",
                "flush.messages",
                "1",
                "min.cleanable.dirty.ratio",
                "0",
                "delete.retention.ms",
                "0");
        for (int i = 0; i < records; i++) {
            append(topic, "key " + i, "v".repeat(VALUE_BYTES));
        }
    }

    private void append(String topic, String key, String value) {
        BatchBuilder batch = new BatchBuilder()
                .append(broker.nowMs(), Records.bytes(key), value == null ? null : Records.bytes(value));
        assertThat(new Requests(broker).append(topic, 0, Records.records(batch)).errorCode())
                .isZero();
    }

    private Path move(String topic) {
        Path from = log(topic).folder().getParent();
        Path target = from.resolveSibling(from.endsWith("a") ? "b" : "a");
        broker.service
                .moves()
                .order(List.of(new ReplicaMoves.Order(log(topic).partition(), target.toString())), codes -> {});
        broker.settle();
        return target;
    }

    private void pass(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            broker.advance(100);
        }
    }

    private Path copyIn(Path target) throws IOException {
        return target.resolve(broker.disk.list(target).stream()
                .filter(name -> name.endsWith("-future"))
                .findFirst()
                .orElseThrow());
    }

    private List<ByteBuffer> batches() {
        List<ByteBuffer> all = new ArrayList<>();
        long next = 0;
        while (next < log("t").logEndOffset()) {
            List<RecordBatch> read =
                    Records.batches(new Requests(broker).read("t", 0, next).records());
            read.forEach(batch -> all.add(batch.bytes()));
            next = read.getLast().nextOffset();
        }
        return all;
    }

    private void assertMoved(Path target, List<ByteBuffer> batches) {
        assertThat(log("t").folder().getParent()).isEqualTo(target);
        assertThat(batches()).isEqualTo(batches);
        assertThat(broker.service.jobs().reports()).isEmpty();
    }

    @Test
    void allMovesShareTheThrottle() {
        create("t", 20);
        create("u", 20);
        List<ByteBuffer> batches = batches();
        Path target = move("t");
        move("u");
        pass(20);
        assertThat(broker.service.jobs().reports())
                .hasSize(2)
                .allSatisfy(job -> assertThat(job.doneBytes() / VALUE_BYTES).isBetween(9L, 12L));
        pass(22);
        assertMoved(target, batches);
    }

    @ParameterizedTest
    @CsvSource({"30, true", "30, false", "300, true"})
    void aRestartLosesOnlyTheLastSeconds(int records, boolean losesPower) throws IOException {
        create("t", records);
        List<ByteBuffer> batches = batches();
        Path target = move("t");
        pass(records - 5);
        broker = broker.startAgain(losesPower ? broker.disk.afterPowerLoss() : broker.disk.afterKill(), THROTTLED);
        broker.disk.inject((operation, path) -> {
            writes += operation == Operation.WRITE && path.toString().endsWith(".log") ? 1 : 0;
            return Optional.empty();
        });
        pass(records + 5);
        assertThat(writes).isBetween(1, 11);
        assertMoved(target, batches);
        assertThat(broker.disk.list(log("t").folder())).noneMatch(name -> name.startsWith("move"));
    }

    @Test
    void aCopyOfRecordsThatTheLogHasReplacedIsNotResumed() {
        create("t", 30);
        Path target = move("t");
        pass(20);
        log("t").truncateTo(3, broker.nowMs());
        for (int i = 0; i < 30; i++) {
            append("t", "other", "value");
        }
        List<ByteBuffer> batches = batches();
        broker = broker.startAgain(broker.disk.afterKill(), THROTTLED);
        pass(40);
        assertMoved(target, batches);
    }

    /** The positions are in a batch's offset, length, leader epoch, magic and records. */
    @ParameterizedTest
    @ValueSource(ints = {3, 7, 8, 11, 15, 16, 500})
    void aDamagedCopyBeginsAnew(int position) throws IOException {
        create("t", 20);
        List<ByteBuffer> batches = batches();
        Path target = move("t");
        pass(10);
        broker.disk.flipBit(copyIn(target).resolve(FIRST_SEGMENT), 8L * position);
        pass(40);
        assertMoved(target, batches);
    }

    @Test
    void aLoneLogMovesWithItsDamage() throws IOException {
        create("t", 5);
        broker.disk.flipBit(log("t").folder().resolve(FIRST_SEGMENT), 8 * 500);
        Path target = move("t");
        pass(10);
        assertThat(log("t").folder().getParent()).isEqualTo(target);
    }

    @Test
    void aMoveThatCannotFitWritesNothingAndBlocksNoOther() {
        create("t", 300);
        create("small", 2);
        broker.disk.leaveRoomFor(2 << 20);
        move("t");
        Path target = move("small");
        pass(5);
        assertThat(log("small").folder().getParent()).isEqualTo(target);
        assertThat(broker.service.jobs().reports()).singleElement().satisfies(job -> {
            assertThat(job.doneBytes()).isZero();
            assertThat(job.waitsFor()).endsWith("more room");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMoveWithoutRoomLetsCompactionGoOnAndNoDeletedKeyReturns(boolean restarts) {
        create("t", 30);
        Path target = move("t");
        broker.setConfig("t", "cleanup.policy", "compact");
        pass(20);
        broker.disk.leaveRoomFor(500_000);
        pass(2);
        // The copy and its checkpoint stay as they are.
        broker.holdCopies(restarts);
        append("t", "key 0", null);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 10; i++) {
                append("t", round + " " + i, "value");
            }
            pass(80);
        }
        List<ByteBuffer> batches = batches();
        assertThat(batches).as("without the deleted key and its tombstone").hasSize(59);
        broker.disk.limitSpace(Long.MAX_VALUE);
        if (restarts) {
            broker = broker.startAgain(broker.disk.afterKill(), THROTTLED);
        }
        pass(60);
        assertMoved(target, batches);
    }

    /** The copy has the value, while the log counts as compacted beyond its tombstone. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKeyThatIsDeletedDuringAMoveStaysDeletedAfterARestart(boolean resumes) {
        create("t", 30);
        Path target = move("t");
        broker.setConfig("t", "cleanup.policy", "compact");
        pass(20);
        broker.disk.leaveRoomFor(500_000);
        pass(2);
        broker.holdCopies(resumes);
        append("t", "key 0", null);
        appendAndCompact();
        broker.disk.limitSpace(Long.MAX_VALUE);
        if (resumes) {
            broker = broker.startAgain(broker.disk.afterKill(), THROTTLED);
        }
        awaitMove(target);
        broker = broker.startAgain(broker.disk.afterKill(), THROTTLED);
        appendAndCompact();
        appendAndCompact();
        assertThat(batches().stream().map(batch -> RecordBatch.at(batch, 0).baseOffset()))
                .doesNotContain(0L, 30L);
    }

    private void appendAndCompact() {
        for (int i = 0; i < 10; i++) {
            append("t", "at " + log("t").logEndOffset(), "value");
        }
        pass(80);
    }

    private void awaitMove(Path target) {
        for (int i = 0; i < 600 && !log("t").folder().startsWith(target); i++) {
            broker.advance(100);
        }
        assertThat(log("t").folder().getParent()).isEqualTo(target);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsThatARepairHasMadeDirtyStayDirty(boolean resumes) {
        create("t", 30);
        broker.setConfig("t", "cleanup.policy", "compact");
        appendAndCompact();
        Path target = move("t");
        pass(10);
        if (resumes) {
            broker = broker.startAgain(broker.disk.afterKill(), THROTTLED);
            pass(1);
            assertThat(broker.service.jobs().reports().getLast().doneBytes()).isGreaterThan(4L * VALUE_BYTES);
        }
        log("t").compactor().cleanAgainFrom(20);
        awaitMove(target);
        assertThat(log("t").compactor().cleanedOffset()).hasValue(20);
    }

    @Test
    void theTornEndOfACopyDoesNotPassForRecordsThatTheLogHasLost() throws IOException {
        create("t", 30);
        List<ByteBuffer> batches = batches();
        Path target = move("t");
        pass(9);
        Path copy = copyIn(target);
        long storedOffset = CopyCheckpoint.read(broker.disk, copy).orElseThrow().endOffset();
        long baseOffset = storedOffset;
        while (!broker.disk.exists(copy.resolve("%020d.log".formatted(baseOffset)))) {
            baseOffset--;
        }
        long position = (storedOffset - baseOffset) * batches.getFirst().remaining() + 500;
        broker.disk.flipBit(copy.resolve("%020d.log".formatted(baseOffset)), 8 * position);
        broker = broker.startAgain(broker.disk.afterKill(), THROTTLED);
        awaitMove(target);
        assertMoved(target, batches);
        assertThat(broker.disk.list(log("t").folder())).noneMatch(name -> name.contains(".cut"));
    }
}
