package io.ottla.storage.log.append;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.BrokenInvariantException;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTestBed;
import io.ottla.storage.log.cut.LogTruncation;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.flush.FlushTask;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.state.LogHealth;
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
    private final LogState log = new LogState(found, bed.config(), environment);
    private final LogFlusher flusher = new LogFlusher(log, 0, bed.nowMs);
    private final LogAppender appender = new LogAppender(log, flusher);
    private final LogTruncation truncation = new LogTruncation(log, flusher);

    @Test
    void aWriteMovesTheLogEndForward() throws IOException {
        appender.stage(bed.batch("a"), new AppendRequest(AppendOrigin.CLIENT, 0, bed.nowMs));
        log.moveEndTo(1);
        assertBroken(appender::write, "a write moves the log's end forward (found 1, compared with 1)");
        assertThat(log.segments.active().sizeBytes()).isZero();
    }

    @Test
    void aSegmentBeginsWhereTheLastOneHasEnded() {
        log.moveEndTo(5);
        assertBroken(() -> appender.writer().roll(4, bed.nowMs), "a segment begins where the last one has ended");
    }

    @Test
    void noBatchIsStagedWhenTheLogIsRolled() throws IOException {
        appender.stage(bed.batch("a"), new AppendRequest(AppendOrigin.CLIENT, 0, bed.nowMs));
        assertBroken(() -> appender.writer().roll(1, bed.nowMs), "no batch is staged");
    }

    @Test
    void segmentsHaveRisingBaseOffsets() {
        assertBroken(() -> log.segments.add(segment(0)), "higher base offset");
    }

    @Test
    void eachSegmentIsListed() throws IOException {
        log.health.watch(() -> {});
        appender.skipTo(5, bed.nowMs);
        log.segments.insert(segment(3));

        assertBroken(log.segmentList::afterWrite, "the list has all segments");
        assertBroken(log.segmentList::atClose, "each segment is listed");
    }

    @Test
    void aCompactedSegmentBeginsWhereTheReplacedOnesDo() {
        assertBroken(() -> log.segments.replace(0, 0, segment(0)), "at least one segment");
        assertBroken(() -> log.segments.replace(0, 1, segment(3)), "where the replaced ones do");
    }

    @Test
    void theRecoveryPointIsNeverAboveTheLogEnd() throws IOException {
        assertBroken(() -> new LogFlusher(log, 1, bed.nowMs), "the recovery point");
        log.moveEndTo(2);
        FlushTask task = flusher.begin(2).orElseThrow();
        task.run();
        log.moveEndTo(1);
        assertBroken(() -> flusher.complete(task), "a flush never reaches above the log's end");
        assertThat(flusher.recoveryPoint()).isZero();
    }

    @Test
    void aTruncationLowersTheLogEnd() {
        assertBroken(() -> truncation.truncateTo(0, Optional.empty(), bed.nowMs), "a truncation lowers the log's end");
    }

    @Test
    void theLogStartIsNeverAboveItsEnd() {
        assertBroken(() -> truncation.startAt(1), "the log's start");
        assertBroken(() -> new LogState(found(1, 0), bed.config(), environment), "the log's start");
    }

    @Test
    void theLastSegmentBeginsAtTheLogEndOrBefore() {
        assertBroken(() -> new LogState(found(-1, -1), bed.config(), environment), "the last segment");
    }

    @Test
    void aCutShortensTheSegment() {
        SegmentEnd end = new SegmentEnd(0, 10, 0, false, null, List.of());
        assertBroken(() -> log.segments.active().cutOff(end), "a cut shortens the segment");
    }

    private LogSegment segment(long baseOffset) {
        return new LogSegment(environment.files(), bed.folder, SegmentFacts.empty(baseOffset), bed.nowMs, 0);
    }

    private RecoveredLog found(long logStartOffset, long logEndOffset) {
        LogCheckpoint checkpoint = LogCheckpoint.NONE.withLogStartOffset(logStartOffset);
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
