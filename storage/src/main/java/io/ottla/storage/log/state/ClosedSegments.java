package io.ottla.storage.log.state;

import io.ottla.storage.segment.LogSegment;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/** The totals of a log's closed segments, which spare fetches and metrics a pass over all. Owned by {@link Segments}. */
final class ClosedSegments {
    private final NavigableSet<Long> withAborted = new TreeSet<>();
    private long sizeBytes;

    void add(LogSegment segment) {
        sizeBytes += segment.sizeBytes();
        if (segment.facts().abortedEntries() > 0) {
            withAborted.add(segment.baseOffset());
        }
    }

    void remove(LogSegment segment) {
        sizeBytes -= segment.sizeBytes();
        withAborted.remove(segment.baseOffset());
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /** The base offset of the next segment with aborted transactions; the highest number if there is none. */
    long nextWithAborted(long baseOffset) {
        return Objects.requireNonNullElse(withAborted.higher(baseOffset), Long.MAX_VALUE);
    }
}
