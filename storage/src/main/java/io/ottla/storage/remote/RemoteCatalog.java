package io.ottla.storage.remote;

import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The segments of one partition in the bucket. They may overlap, since replicas roll at different offsets, and some may
 * be of a branch that an unclean election has left behind. So each question names the log that asks. Immutable.
 */
public final class RemoteCatalog {
    public static final RemoteCatalog EMPTY = new RemoteCatalog(List.of());

    private final List<RemoteSegment> segments;

    /** For each segment, the highest end among it and those before it. */
    private final long[] reach;

    private final long sizeBytes;

    public RemoteCatalog(Collection<RemoteSegment> unsorted) {
        segments = unsorted.stream()
                .sorted(Comparator.comparingLong(RemoteSegment::baseOffset).thenComparing(RemoteSegment::id))
                .toList();
        reach = segments.stream().mapToLong(RemoteSegment::nextOffset).toArray();
        for (int i = 1; i < reach.length; i++) {
            reach[i] = Math.max(reach[i - 1], reach[i]);
        }
        sizeBytes = segments.stream().mapToLong(RemoteSegment::sizeBytes).sum();
    }

    /** All segments, by base offset. */
    public List<RemoteSegment> segments() {
        return segments;
    }

    public long sizeBytes() {
        return sizeBytes;
    }

    public Set<Uuid> ids() {
        return segments.stream().map(RemoteSegment::id).collect(Collectors.toSet());
    }

    public RemoteCatalog with(RemoteSegment added) {
        return new RemoteCatalog(
                Stream.concat(segments.stream(), Stream.of(added)).toList());
    }

    public RemoteCatalog without(Set<Uuid> ids) {
        return ids.isEmpty()
                ? this
                : new RemoteCatalog(segments.stream()
                        .filter(segment -> !ids.contains(segment.id()))
                        .toList());
    }

    /** The last segment of the latest branch. A partition without a log continues after it. */
    public Optional<RemoteSegment> newest() {
        return segments.stream()
                .max(Comparator.comparingInt(RemoteSegment::lastEpoch).thenComparingLong(RemoteSegment::nextOffset));
    }

    /** The longest span that begins at {@code offset}; empty if the bucket lacks the log's record there. */
    public Optional<RemoteSpan> spanAt(long offset, Lineage log) {
        RemoteSegment best = null;
        long toOffset = offset;
        for (int i = firstAfter(offset) - 1; i >= 0 && reach[i] > toOffset; i--) {
            long shared = log.sharedUntil(segments.get(i).lineage());
            if (shared > toOffset) {
                best = segments.get(i);
                toOffset = shared;
            }
        }
        return best == null ? Optional.empty() : Optional.of(new RemoteSpan(best, offset, toOffset));
    }

    /** The first offset from {@code offset} on whose record the bucket lacks. */
    public long coveredUntil(long offset, Lineage log) {
        long end = offset;
        for (Optional<RemoteSpan> span = spanAt(end, log); span.isPresent(); span = spanAt(end, log)) {
            end = span.get().toOffset();
        }
        return end;
    }

    /**
     * Like {@link #coveredUntil}, without the segments that end on another branch. The disk must not begin within one of
     * those, since a follower could not start from its producer snapshot.
     */
    public long tieredUntil(long offset, Lineage log) {
        long end = offset;
        for (RemoteSegment segment : segments.subList(firstReachingAbove(offset), segments.size())) {
            if (segment.baseOffset() <= end && log.sharedUntil(segment.lineage()) == segment.nextOffset()) {
                end = Math.max(end, segment.nextOffset());
            }
        }
        return end;
    }

    private int firstReachingAbove(long offset) {
        int index = firstAfter(offset);
        while (index > 0 && reach[index - 1] > offset) {
            index--;
        }
        return index;
    }

    /** All records of the log from {@code offset} on that the bucket has, each once. Gaps may lie between the spans. */
    public List<RemoteSpan> spansFrom(long offset, Lineage log) {
        List<RemoteSpan> spans = new ArrayList<>();
        long next = offset;
        while (next < log.endOffset()) {
            Optional<RemoteSpan> span = spanAt(next, log);
            span.ifPresent(spans::add);
            next = span.isPresent() ? span.get().toOffset() : baseOffsetAfter(next);
        }
        return spans;
    }

    private long baseOffsetAfter(long offset) {
        int index = firstAfter(offset);
        return index < segments.size() ? segments.get(index).baseOffset() : Long.MAX_VALUE;
    }

    private int firstAfter(long offset) {
        int low = 0;
        int high = segments.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
