package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.TimestampSearch;
import io.ottla.storage.remote.RemoteSpan;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Searches remote records by timestamp. The manifests choose the segment, and a {@link SpanSearch} reads it. Owned by a shard. */
final class TimeSearches {
    /** Stands for the largest timestamp of a span. */
    private static final long LARGEST = -1;

    private static final Comparator<FoundOffset> NEWEST_FIRST =
            Comparator.comparingLong(FoundOffset::timestampMs).reversed().thenComparingLong(FoundOffset::offset);

    private final ReadLoop loop;
    private final Spans spans;
    private final Cache<Question, Optional<FoundOffset>> answers;

    private record Question(Uuid segmentId, long fromOffset, long toOffset, long timestampMs) {}

    TimeSearches(ReadLoop loop, Spans spans) {
        this.loop = loop;
        this.spans = spans;
        answers = Cache.inHeap(loop, Cache.Kind.SEARCHES);
    }

    Arrival<TimestampSearch> firstAtOrAfter(Partition partition, long timestampMs, long fromOffset) {
        long offset = fromOffset;
        while (offset < partition.log().tier().localStartOffset()) {
            Arrival<RemoteSpan> span = spans.at(partition, offset);
            if (!span.isReady()) {
                return span.absent();
            }
            long nextOffset = span.value().toOffset();
            if (span.value().segment().maxTimestampMs() >= timestampMs) {
                return search(partition, span.value(), timestampMs)
                        .then(found -> Arrival.of(
                                found.isPresent()
                                        ? new TimestampSearch.Found(found.get())
                                        : new TimestampSearch.Unfinished(nextOffset)));
            }
            offset = nextOffset;
        }
        return Arrival.of(new TimestampSearch.Unfinished(offset));
    }

    Arrival<Optional<FoundOffset>> maxTimestamp(Partition partition, Optional<FoundOffset> local) {
        List<RemoteSpan> all = new ArrayList<>();
        for (long offset = partition.log().logStartOffset();
                offset < partition.log().tier().localStartOffset();
                offset = all.getLast().toOffset()) {
            Arrival<RemoteSpan> span = spans.at(partition, offset);
            if (!span.isReady()) {
                return span.absent();
            }
            all.add(span.value());
        }
        all.sort(Comparator.comparing(TimeSearches::bestPossible, NEWEST_FIRST));
        Optional<FoundOffset> best = local;
        for (RemoteSpan span : all) {
            if (span.segment().maxTimestampMs() < 0
                    || (best.isPresent() && NEWEST_FIRST.compare(best.get(), bestPossible(span)) <= 0)) {
                break;
            }
            Arrival<Optional<FoundOffset>> found = search(partition, span, LARGEST);
            if (!found.isReady()) {
                return found;
            }
            best = Stream.concat(best.stream(), found.value().stream()).min(NEWEST_FIRST);
        }
        return Arrival.of(best);
    }

    private static FoundOffset bestPossible(RemoteSpan span) {
        return new FoundOffset(span.fromOffset(), span.segment().maxTimestampMs(), RecordBatch.NO_LEADER_EPOCH);
    }

    private Arrival<Optional<FoundOffset>> search(Partition partition, RemoteSpan span, long timestampMs) {
        SpanSearch search = new SpanSearch(loop.reads.downloader, span);
        return answers.get(
                new Question(span.segment().id(), span.fromOffset(), span.toOffset(), timestampMs),
                new Cache.Order<>(
                        partition,
                        span.segment(),
                        0,
                        waiting ->
                                timestampMs == LARGEST ? search.maxTimestamp() : search.firstAtOrAfter(timestampMs)));
    }
}
