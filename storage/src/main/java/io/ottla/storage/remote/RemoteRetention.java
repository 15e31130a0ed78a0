package io.ottla.storage.remote;

import io.ottla.storage.retention.Retention;
import java.util.List;

/**
 * Applies {@code retention.ms} and {@code retention.bytes} to the records in the bucket. Missing records count no bytes,
 * and are as young as the segment after them.
 */
public final class RemoteRetention {
    private RemoteRetention() {}

    /**
     * The offset below which records need not be kept; 0 if all must.
     *
     * @param spans the log's records in the bucket, from its start on
     * @param localBytes the size of the records on disk, which begin at {@code localStartOffset}
     */
    public static long startOffset(
            Retention retention, List<RemoteSpan> spans, long localStartOffset, long localBytes, long nowMs) {
        return Math.max(
                retention.retentionMs() < 0 ? 0 : byAge(spans, nowMs - retention.retentionMs()),
                retention.retentionBytes() < 0
                        ? 0
                        : bySize(spans, localStartOffset, retention.retentionBytes() - localBytes));
    }

    private static long byAge(List<RemoteSpan> spans, long oldestKeptMs) {
        return spans.stream()
                .takeWhile(span -> newestMs(span.segment()) < oldestKeptMs)
                .mapToLong(RemoteSpan::toOffset)
                .max()
                .orElse(0);
    }

    private static long newestMs(RemoteSegment segment) {
        return segment.maxTimestampMs() < 0
                ? segment.uploadedMs()
                : Math.max(segment.maxTimestampMs(), segment.arrivedMs());
    }

    /** Counts back from the local start. A segment that overlaps counted records is left out, so none counts twice. */
    private static long bySize(List<RemoteSpan> spans, long localStartOffset, long wantedBytes) {
        long keptFrom = localStartOffset;
        long keptBytes = 0;
        for (RemoteSpan span : spans.reversed()) {
            if (keptBytes < wantedBytes && span.reachesEnd() && span.toOffset() <= keptFrom) {
                keptBytes += span.segment().sizeBytes();
                keptFrom = span.segment().baseOffset();
            }
        }
        return keptBytes >= wantedBytes ? keptFrom : 0;
    }
}
