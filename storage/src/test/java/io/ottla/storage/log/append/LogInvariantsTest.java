package io.ottla.storage.log.append;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.BrokenInvariantException;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTestBed;
import io.ottla.storage.log.cut.LogTruncation;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Tests that a log throws an exception when its state breaks a rule. Each test is named after the rule. */
class LogInvariantsTest {
    private final LogTestBed bed = LogTestBed.simulated(1);
    private final RecoveredLog found = bed.recover(0, 0, true);
    private final LogEnvironment environment =
            new LogEnvironment(new FilePool(bed.disk, 8), bed.deletions, new Random(1));
    private final LogState log = LogState.of(found, bed.config(), environment);
    private final LogOffsets offsets = log.offsets();
    private final LogFlusher flusher = new LogFlusher(log, bed.nowMs);
    private final LogAppender appender = new LogAppender(log, flusher);
    private final LogTruncation truncation = new LogTruncation(log, flusher);

    @Test
    void aWriteMovesTheLogEndForward() throws IOException {
        appender.stage(bed.batch("a"), new AppendRequest(AppendOrigin.CLIENT, 0, bed.nowMs));
        offsets.advanceEndTo(1);
        assertBroken(appender::write, "a write moves the log's end forward (found 1, compared with 1)");
        assertThat(log.segments().active().sizeBytes()).isZero();
    }

    @Test
    void aSegmentBeginsWhereTheLastOneHasEnded() {
        offsets.advanceEndTo(5);
        assertBroken(() -> appender.writer().roll(4, bed.nowMs), "a segment begins where the last one has ended");
    }

    @Test
    void noBatchIsStagedWhenTheLogIsRolled() throws IOException {
        appender.stage(bed.batch("a"), new AppendRequest(AppendOrigin.CLIENT, 0, bed.nowMs));
        assertBroken(() -> appender.writer().roll(1, bed.nowMs), "no batch is staged");
    }

    @Test
    void segmentsHaveRisingBaseOffsets() {
        assertBroken(() -> log.segments().add(segment(0)), "higher base offset");
    }

    @Test
    void eachSegmentIsListed() throws IOException {
        log.health().watch(() -> {});
        appender.skipTo(5, bed.nowMs);
        log.segments().insert(segment(3));

        assertBroken(log.segmentList()::afterWrite, "the list has all segments");
        assertBroken(log.segmentList()::atClose, "each segment is listed");
    }

    @Test
    void aCompactedSegmentBeginsWhereTheReplacedOnesDo() {
        assertBroken(() -> log.segments().replace(0, 0, segment(0)), "at least one segment");
        assertBroken(() -> log.segments().replace(0, 1, segment(3)), "where the replaced ones do");
    }

    @Test
    void theRecoveryPointIsNeverAboveTheLogEnd() {
        assertBroken(() -> LogState.of(found(0, 1, 0), bed.config(), environment), "the recovery point");
        assertBroken(() -> offsets.noteFlushed(1), "the recovery point");
        assertThat(offsets.recoveryPoint()).isZero();
    }

    @Test
    void onlyATruncationLowersTheLogEnd() {
        offsets.advanceEndTo(2);
        assertBroken(() -> offsets.advanceEndTo(1), "the log's end moves forward");
        assertBroken(() -> offsets.truncateTo(3), "a truncation lowers the log's end");
    }

    @Test
    void onlyATruncationLowersTheLogStart() {
        offsets.advanceEndTo(2);
        offsets.advanceStartTo(2);
        assertBroken(() -> offsets.advanceStartTo(1), "the log's start moves forward");
    }

    @Test
    void aTruncationLowersTheLogEnd() {
        assertBroken(() -> truncation.truncateTo(0, Optional.empty(), bed.nowMs), "a truncation lowers the log's end");
    }

    @Test
    void theLogStartIsNeverAboveItsEnd() {
        assertBroken(() -> truncation.startAt(1), "the log's start");
        assertBroken(() -> LogState.of(found(1, 0, 0), bed.config(), environment), "the log's start");
    }

    @Test
    void theLastSegmentBeginsAtTheLogEndOrBefore() {
        assertBroken(() -> LogState.of(found(-1, -1, -1), bed.config(), environment), "the last segment");
    }

    @Test
    void aCutShortensTheSegment() {
        SegmentEnd end = new SegmentEnd(0, 10, 0, false, null, List.of());
        assertBroken(() -> log.segments().active().cutOff(end), "a cut shortens the segment");
    }

    private LogSegment segment(long baseOffset) {
        return new LogSegment(environment.files(), bed.folder, SegmentFacts.empty(baseOffset), bed.nowMs, 0);
    }

    private RecoveredLog found(long logStartOffset, long recoveryPoint, long logEndOffset) {
        LogCheckpoint checkpoint =
                LogCheckpoint.NONE.withLogStartOffset(logStartOffset).withRecoveryPoint(recoveryPoint);
        return new RecoveredLog(
                found.partition(),
                found.files(),
                checkpoint,
                logEndOffset,
                found.producers(),
                found.epochs(),
                new LogHealth(LogCondition.SOUND));
    }

    private static void assertBroken(ThrowingCallable step, String rule) {
        assertThatThrownBy(step).isInstanceOf(BrokenInvariantException.class).hasMessageContaining(rule);
    }
}
