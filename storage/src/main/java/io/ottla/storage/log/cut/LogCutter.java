package io.ottla.storage.log.cut;

import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.append.LogAppender;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.read.LogReader;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.ReplayTask;
import java.util.Optional;

/**
 * Truncates a log, and tells the parts that depend on its records. {@link LogCuts} and {@link LogRetention} work with
 * the same parts. The methods without an access modifier leave the files to the log's {@code TruncationSteps}, and the
 * public methods wait for the files. Made for one call, on the log's thread.
 */
public final class LogCutter {
    final LogState log;
    final LogGuard guard;
    final LogAppender appender;
    final LogReader reader;
    final LogCompactor compactor;
    final LogTruncation truncation;

    public LogCutter(
            LogState log,
            LogGuard guard,
            LogAppender appender,
            LogReader reader,
            LogCompactor compactor,
            LogTruncation truncation) {
        this.log = log;
        this.guard = guard;
        this.appender = appender;
        this.reader = reader;
        this.compactor = compactor;
        this.truncation = truncation;
    }

    /** Removes all records from {@code offset} on. */
    public void truncateTo(long offset, long nowMs) {
        beginTruncation(() -> {}, offset, Optional.empty(), nowMs);
        guard.completeTruncation();
    }

    /** @param keeping adds the steps that come before those of the truncation */
    void beginTruncation(LogGuard.Change keeping, long offset, Optional<ReplayTask> replay, long nowMs) {
        guard.run("truncating", () -> {
            appender.write();
            keeping.run();
            reader.forget();
            compactor.noteTruncated(offset);
            if (offset < log.offsets().logEndOffset()) {
                truncation.truncateTo(offset, replay, nowMs);
            } else {
                // Forgets an epoch in which this broker became leader, but appended nothing.
                log.epochs().endAt(log.offsets().logEndOffset());
            }
            appender.restartAt(log.offsets().logEndOffset());
            return null;
        });
    }

    /** Removes all records. The next one gets {@code offset}. */
    public void truncateFullyAndStartAt(long offset, long nowMs) {
        beginRestart(() -> {}, offset, nowMs);
        guard.completeTruncation();
    }

    void beginRestart(LogGuard.Change keeping, long offset, long nowMs) {
        restartAt(offset, () -> {
            keeping.run();
            truncation.restartAt(offset, nowMs);
        });
    }

    /** Removes all records, and goes on after {@code past}. */
    public void continueAfter(LogPast past, long nowMs) {
        beginAfter(past, nowMs);
        guard.completeTruncation();
    }

    void beginAfter(LogPast past, long nowMs) {
        guard.runRepeatable("truncating", () -> {
            truncation.prepare(past, nowMs);
            return null;
        });
        restartAt(past.endOffset(), () -> truncation.continueAfter(past, nowMs));
    }

    private void restartAt(long offset, LogGuard.Change removal) {
        reader.forget();
        compactor.noteTruncated(offset);
        guard.restart(removal);
    }
}
