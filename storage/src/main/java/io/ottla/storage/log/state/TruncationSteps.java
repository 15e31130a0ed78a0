package io.ottla.storage.log.state;

import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * The work on files that a truncation has left to do. The log in memory is truncated at once. The files follow in steps,
 * so that other threads can wait for the fsyncs. For example:
 *
 * <pre>
 *   log's thread    list the end      rename later segments      shorten the last segment
 *   other thread                fsync                      fsync                         fsync
 * </pre>
 *
 * <p>The remaining records can be read meanwhile. Any other use of the files, such as an append, first runs the
 * remaining steps itself ({@link LogGuard#begin}). Belongs to the log's thread.
 */
public final class TruncationSteps implements FileSteps {
    private final LogStatus status;
    private final Queue<Entry> entries = new ArrayDeque<>();
    private final List<LogSegment> removedSegments = new ArrayList<>();
    private long nowMs;

    /** The fsync of the first entry; null unless it was handed out. */
    private BackgroundWrite running;

    private record Entry(Step step, boolean isSync) {}

    TruncationSteps(LogStatus status, long nowMs) {
        this.status = status;
        this.nowMs = nowMs;
    }

    @Override
    public void change(Step step) {
        entries.add(new Entry(step, /* isSync= */ false));
    }

    @Override
    public void sync(Step step) {
        entries.add(new Entry(step, /* isSync= */ true));
    }

    /** Notes segments that have left the log, and whose files stay open until a step renames them. */
    public void noteRemoved(List<LogSegment> segments) {
        removedSegments.addAll(segments);
    }

    /** The latest time that the log's owner has told. */
    public long nowMs() {
        return nowMs;
    }

    void noteTime(long nowMs) {
        this.nowMs = nowMs;
    }

    /**
     * Waits for the fsync that was returned last, and runs the changes up to the next fsync. Empty if no step is left.
     *
     * @throws ShortageException if the fsync has met a shortage. The next call returns the same fsync again
     */
    Optional<BackgroundWrite> advance() throws IOException {
        if (running != null) {
            BackgroundWrite last = running;
            running = null;
            last.await();
            entries.remove();
        }
        while (!entries.isEmpty() && !entries.element().isSync()) {
            try {
                entries.remove().step().run();
            } catch (ShortageException halfway) {
                throw status.fail("truncating", halfway);
            }
        }
        if (entries.isEmpty()) {
            status.dropTruncationSteps();
            return Optional.empty();
        }
        running = new BackgroundWrite();
        running.add(entries.element().step()::run, () -> {});
        return Optional.of(running);
    }

    /** Runs all remaining steps on this thread. */
    void runAll() throws IOException {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = advance().isPresent();
        }
    }

    void close() {
        removedSegments.forEach(LogSegment::close);
    }
}
