package io.ottla.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.MirroredTopic;
import io.ottla.broker.api.Records;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests a compacted source that has sent the record at offset 0, and sends nothing for the offsets 1 to 9. */
@Guarantee("end-gap")
class EndGapTest {
    private static final long SOURCE_END = 10;
    private static final long NOT_FOUND = -1;
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private final MirroredTopic topic = new MirroredTopic("compact");
    private long nowMs = topic.broker.nowMs();
    private Copy copy = newLeader();

    EndGapTest() {
        assertThat(answerWithRecordAt(0)).isEmpty();
    }

    private Copy newLeader() {
        Copy begun = topic.onShard((partition, turn) ->
                new Copy(partition, partition.settings().mirror().orElseThrow(), -1, nowMs));
        assertThat(begun.located(0, 0)).isEmpty();
        return begun;
    }

    private Optional<Setback> answerWithRecordAt(long offset) {
        ByteBuffer batch = Records.builder(nowMs, "a").build();
        RecordBatch.at(batch, 0).stampBaseOffset(offset);
        var data = new FetchResponse.PartitionData().logStartOffset(0).highWatermark(Math.max(SOURCE_END, offset + 1));
        Supplier<Optional<Setback>> answer = () -> topic.onShard((partition, turn) -> copy.take(data, batch, nowMs));
        // A second response confirms a gap.
        return answer.get().or(answer);
    }

    private Optional<Setback> probe(long foundOffset) {
        assertThat(copy.mayEndInGap()).isTrue();
        while (!copy.noteEmptyAnswer(nowMs)) {
            nowMs += 500;
        }
        return topic.onShard((partition, turn) -> copy.probed(foundOffset, nowMs));
    }

    private PartitionReport report() {
        return copy.report(OptionalLong.of(nowMs), nowMs);
    }

    @Test
    void quickEmptyAnswersLeadToNoProbe() {
        for (int answer = 0; answer < 100; answer++) {
            assertThat(copy.noteEmptyAnswer(nowMs + answer)).isFalse();
        }
    }

    @Test
    void aNewGapIsOnlyReported() {
        assertThat(probe(NOT_FOUND)).isEmpty();

        assertThat(report().endOffset()).isOne();
        assertThat(report().skippedOffsets()).isEqualTo(9);
        assertThat(report().lagMs()).isZero();
    }

    @Test
    void aRecordThatComesLateIsCopied() {
        assertThat(probe(NOT_FOUND)).isEmpty();

        assertThat(answerWithRecordAt(1)).isEmpty();

        assertThat(report().endOffset()).isEqualTo(2);
        assertThat(report().skippedOffsets()).isZero();
    }

    @Test
    void aPromotionClosesTheGapAndEachLeaderReportsIt() {
        topic.moveTo(TopicMirror.State.PROMOTING);

        assertThat(probe(NOT_FOUND)).isEmpty();

        assertThat(report().endOffset()).isEqualTo(SOURCE_END);
        assertThat(report().skippedOffsets()).isEqualTo(9);
        copy = newLeader();
        assertThat(report().skippedOffsets()).isEqualTo(9);
    }

    @Test
    void aPromotionSkipsNoRecordThatTheProbeFinds() {
        topic.moveTo(TopicMirror.State.PROMOTING);

        assertThat(probe(4)).isEmpty();

        assertThat(report().endOffset()).isOne();
        assertThat(report().fault()).isEqualTo("the source has a record at offset 4, but does not send it");
        assertThat(report().lagMs()).isPositive();
    }

    @Test
    void aKnownGapDoesNotMakeTheMirrorStale() {
        assertThat(probe(NOT_FOUND)).isEmpty();
        nowMs += DAY_MS;

        assertThat(report().lagMs()).isZero();
        assertThat(answerWithRecordAt(9)).isEmpty();
    }

    @Test
    void aNewLeaderGoesOnBehindAGapThatHasLasted() {
        probeFor(HOUR_MS, NOT_FOUND);
        nowMs += DAY_MS;

        copy = newLeader();

        assertThat(answerWithRecordAt(SOURCE_END)).isEmpty();
        assertThat(report().endOffset()).isEqualTo(SOURCE_END + 1);
        assertThat(report().skippedOffsets()).isEqualTo(9);
    }

    @Test
    void aGapIsClosedSoonerWhereTheMirrorWouldSoonBeStale() {
        topic.broker.setConfig(MirroredTopic.NAME, "delete.retention.ms", "600000");

        probeFor(40_000, NOT_FOUND);
        assertThat(report().endOffset()).isOne();
        probeFor(20_000, NOT_FOUND);

        assertThat(report().endOffset()).isEqualTo(SOURCE_END);
    }

    @Test
    void aRecordThatAProbeFindsRestartsTheHour() {
        probeFor(HOUR_MS / 2, NOT_FOUND);
        probeFor(HOUR_MS, 4);

        probeFor(HOUR_MS / 2, NOT_FOUND);

        assertThat(report().endOffset()).isOne();
    }

    private void probeFor(long durationMs, long foundOffset) {
        long untilMs = nowMs + durationMs;
        while (nowMs < untilMs) {
            assertThat(probe(foundOffset)).isEmpty();
        }
    }

    @Test
    void aCompleteMirrorIsNotStaleWhenTheSourceHasCompactedItsLastBatch() {
        assertThat(answerWithRecordAt(SOURCE_END - 1)).isEmpty();
        nowMs += DAY_MS;
        copy = newLeader();
        var empty = new FetchResponse.PartitionData().logStartOffset(0).highWatermark(SOURCE_END);
        Optional<Setback> setback = topic.onShard((partition, turn) -> copy.take(empty, ByteBuffer.allocate(0), nowMs));
        assertThat(setback).isEmpty();

        assertThat(probe(NOT_FOUND)).isEmpty();

        assertThat(report().lagMs()).isZero();
        assertThat(report().skippedOffsets()).isZero();
    }

    @Test
    void aGapThatIsFoundTooLateStopsThePartition() {
        nowMs += DAY_MS;

        assertThat(probe(NOT_FOUND)).containsInstanceOf(Setback.Stop.class);
    }
}
