package io.ottla.broker.cli.backup.save;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.mirror.transfer.Leaders;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the copy of a partition ends, and when it begins anew. The test plays the leader. */
class LogTaskTest {
    private static final long HALF_DAY_MS = 43_200_000;
    private static final long PRODUCER = 7;

    private Tally tally = new Tally(0);
    private String policy = "delete";
    private Set<Long> undecided = Set.of();
    private long nowMs = 1;
    private LogTask task;

    private void beginRun(int epoch, long mark) {
        var topic = new TopicFacts("t", new Uuid(1, 1), 1, 1, Map.of("cleanup.policy", policy), Map.of());
        task = new LogTask(topic, 0, Optional.ofNullable(task).map(LogTask::toSaved), tally);
        task.follow(Optional.of(new Leaders.Leader(1, epoch)));
        task.located(0);
        task.marked(mark, nowMs, undecided);
    }

    private static ByteBuffer batch(long offset, String value) {
        return new BatchBuilder()
                .baseOffset(offset)
                .append(0, null, value.getBytes(UTF_8))
                .build();
    }

    private LogTask.Step answer(long highWatermark, ByteBuffer... batches) {
        ByteBuffer records = ByteBuffer.allocate(1_000);
        List.of(batches).forEach(records::put);
        task.take(new FetchResponse.PartitionData().highWatermark(highWatermark), records.flip(), nowMs, nowMs);
        return task.step();
    }

    private void saveFirstBatch() {
        beginRun(0, 1);
        assertThat(answer(2, batch(0, "a"), batch(1, "after the mark"))).isEqualTo(LogTask.Step.DONE);
        assertThat(task.toSaved().endOffset()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"a, 0, 2", "other, 1, 0"})
    void aCopyGoesOnOnlyAfterItsOwnLastBatch(String value, long copy, long end) {
        saveFirstBatch();
        beginRun(0, 2);

        answer(2, batch(0, value), batch(1, "b"));

        assertThat(task.toSaved())
                .extracting(SavedLog::copy, SavedLog::endOffset)
                .containsExactly(copy, end);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, DONE", "1, 1, CHECK", "1, 0, LOCATE"})
    void anIdleLogIsFetchedOnlyFromANewLeader(int epoch, long mark, LogTask.Step step) {
        saveFirstBatch();
        beginRun(epoch, mark);

        assertThat(task.step()).isEqualTo(step);
    }

    @Test
    void aDamagedBatchIsNotSaved() {
        beginRun(0, 2);

        answer(2, batch(0, "a"), batch(1, "b").put(RecordBatch.HEADER_SIZE + 1, (byte) 1));

        assertThat(task.toSaved().endOffset()).isEqualTo(1);
        assertThat(task.fault()).contains("offset 1 is damaged");
    }

    @Test
    void aGapInALogWithoutCompactionNeedsASecondResponse() {
        beginRun(0, 9);

        answer(9, batch(0, "a"), batch(5, "b"));
        assertThat(task.toSaved().endOffset()).isEqualTo(1);

        answer(9, batch(5, "b"));
        assertThat(task.toSaved().endOffset()).isEqualTo(6);
    }

    @Test
    void aBatchWhoseOffsetIsTooLowIsNotSkipped() {
        beginRun(0, 9);

        answer(9, batch(0, "a"), batch(0, "at offset 1"), batch(2, "c"), batch(3, "d"));

        assertThat(task.toSaved().endOffset()).isEqualTo(1);
    }

    @Test
    void aCompactedCopyReachesTheRecordsThatHaveReplacedOthers() {
        policy = "compact";
        beginRun(0, 2);

        assertThat(answer(3, batch(1, "b"))).isEqualTo(LogTask.Step.COPY);
        assertThat(answer(9, batch(2, "in place of a"))).isEqualTo(LogTask.Step.DONE);
    }

    @ParameterizedTest
    @CsvSource({"-1, 2, DONE", "0, 1, DONE", "0, 2, LOCATE"})
    void onlyALateGapMayHaveHeldATombstone(long afterHalfMs, long nextOffset, LogTask.Step step) {
        policy = "compact";
        saveFirstBatch();
        nowMs += HALF_DAY_MS + afterHalfMs;
        beginRun(0, nextOffset + 1);

        assertThat(answer(nextOffset + 1, batch(0, "a"), batch(nextOffset, "b")))
                .isEqualTo(step);
    }

    @Test
    void eachLaterRunWarnsOfACopyThatMayLackATombstone() {
        policy = "compact";
        beginRun(0, 3);
        while (!task.isOver()) {
            task.located(0);
            task.marked(3, nowMs, undecided);
            answer(3, batch(0, "a"));
            nowMs += HALF_DAY_MS;
            answer(3, batch(2, "b"));
        }
        tally = new Tally(tally.nextCopy());
        List<String> lines = new ArrayList<>();

        beginRun(0, 3);

        tally.tell(lines::add);
        assertThat(lines).singleElement().asString().contains("Deleted keys may return", "t-0");
    }

    @Test
    void aGapAtTheEndIsAskedForAgain() {
        policy = "compact";
        beginRun(0, 5);
        answer(5, batch(0, "a"));

        for (int ms = 0; ms <= 30; ms += 10) {
            assertThat(task.isOver()).isFalse();
            task.noteEmptyAnswer(5, 30, nowMs + ms);
        }

        assertThat(task.step()).isEqualTo(LogTask.Step.DONE);
        assertThat(task.toSaved().endOffset()).isEqualTo(5);
        beginRun(0, 5);
        assertThat(task.offsetsLeft()).isEqualTo(4);
    }

    @Test
    void aTransactionThatMayHaveCommittedIsAwaited() {
        undecided = Set.of(PRODUCER);
        beginRun(0, 1);
        ByteBuffer open = new BatchBuilder()
                .producer(PRODUCER, (short) 0, 0)
                .transactional()
                .append(0, null, new byte[1])
                .build();
        assertThat(answer(1, open)).isEqualTo(LogTask.Step.DONE);

        undecided = Set.of();
        beginRun(0, 1);
        assertThat(task.fault()).contains("transaction from offset 0");
        assertThat(answer(
                        2,
                        new TransactionMarker(true, 0)
                                .batch(PRODUCER, (short) 0, 0)
                                .putLong(0, 1)))
                .isEqualTo(LogTask.Step.DONE);
        assertThat(task.toSaved().open()).isEmpty();
    }
}
