package io.ottla.storage.remote;

import io.ottla.storage.object.StoredObject;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The objects of one partition. Immutable.
 *
 * @param summaries sorted, the newest last
 * @param dropped segments that may vanish at any time, since tiering was turned off. They replace no local segment
 * @param orphans objects without a manifest, and notes whose dropped segments are gone. Young ones may still be in use
 * @param faults a line for each manifest that is not in the catalog, with the reason
 */
public record RemoteListing(
        RemoteCatalog catalog,
        List<Summary> summaries,
        Set<Uuid> dropped,
        List<Erasure> erasures,
        List<StoredObject> orphans,
        List<String> faults) {

    /** The catalog without the dropped segments. */
    public RemoteCatalog usable() {
        return catalog.without(dropped);
    }

    /**
     * The highest start that a leader has noted for this log; 0 if none has. A start does not hold for the records of
     * later leaders, which reuse offsets after an unclean election.
     */
    public long logStartOffset(Lineage log) {
        return summaries.stream()
                .mapToLong(summary -> Math.min(summary.logStartOffset(), log.endOf(summary.leaderEpoch())))
                .max()
                .orElse(0);
    }

    /** The start of an empty log that goes on after the uploaded records. */
    public long startOfContinued(Lineage uploaded) {
        // Kafka's leaders leave no summaries, and their log starts with its first segment. A summary's start may lie
        // above all uploaded records.
        long noted = summaries.isEmpty()
                ? catalog.segments().stream()
                        .findFirst()
                        .map(RemoteSegment::baseOffset)
                        .orElse(0L)
                : logStartOffset(new Lineage(uploaded.epochs(), 0, Long.MAX_VALUE));
        return startAfterErasures(
                new Lineage(uploaded.epochs(), Math.max(uploaded.startOffset(), noted), uploaded.endOffset()),
                uploaded.endOffset());
    }

    /** The start of a log without the records that were deleted while tiering was off. Its replica may have missed that. */
    public long startAfterErasures(Lineage log, long localStartOffset) {
        long offset = Math.min(erasedUntil(log), localStartOffset);
        if (offset <= log.startOffset()) {
            return log.startOffset();
        }
        for (RemoteSpan span : catalog.spansFrom(log.startOffset(), log).reversed()) {
            if (span.toOffset() >= offset) {
                offset = Math.min(offset, span.fromOffset());
            }
        }
        return offset;
    }

    /** The offset below which this log's missing records were deleted on purpose; 0 while a manifest is unreadable. */
    private long erasedUntil(Lineage log) {
        return faults.isEmpty()
                ? erasures.stream()
                        .mapToLong(erasure -> erasure.endIn(log))
                        .max()
                        .orElse(0)
                : 0;
    }

    /** The erasures that explain no gap from {@code startOffset} on, and never will. */
    public List<Erasure> outdatedErasures(long startOffset, Lineage log) {
        return erasures.stream()
                .filter(erasure -> erasure.endIn(log) <= usable().coveredUntil(startOffset, log))
                .toList();
    }

    /** The offset after all records that are uploaded or noted as deleted. */
    public long endOffset() {
        return LongStream.concat(
                        catalog.segments().stream().mapToLong(RemoteSegment::nextOffset),
                        summaries.stream().mapToLong(Summary::logStartOffset))
                .max()
                .orElse(0);
    }

    /** The latest leader epoch that the bucket knows, or -1. A leader of a lower one changes nothing in the bucket. */
    public int highestEpoch() {
        return Math.max(
                summaries.isEmpty() ? -1 : summaries.getLast().leaderEpoch(),
                catalog.newest().map(RemoteSegment::lastEpoch).orElse(-1));
    }

    /** The summary of this leader with the highest start. */
    public Optional<Summary> summaryOf(int leaderEpoch) {
        return summaries.reversed().stream()
                .filter(summary -> summary.leaderEpoch() == leaderEpoch)
                .findFirst();
    }

    /**
     * The segments for which a follower may give up its records. These include the dropped ones that its leader relies on
     * already. Their note may have arrived late: then they stay, and are never uploaded again.
     */
    public RemoteCatalog reliableWith(long leaderLocalStartOffset) {
        return new RemoteCatalog(catalog.segments().stream()
                .filter(segment -> segment.baseOffset() < leaderLocalStartOffset || !dropped.contains(segment.id()))
                .toList());
    }

    /** The orphans that are too old to be in use. */
    public List<StoredObject> abandoned(long nowMs) {
        return orphans.stream()
                .filter(orphan -> orphan.modifiedMs() < nowMs - Bucket.ABANDONED_MS)
                .toList();
    }

    /** An estimate of the heap that the listing takes. */
    public long heapBytes() {
        return catalog.segments().stream().mapToLong(HeapCost::of).sum()
                + orphans.stream().mapToLong(HeapCost::of).sum()
                + faults.stream().mapToLong(HeapCost::of).sum()
                + (long) HeapCost.ID * (summaries.size() + dropped.size() + erasures.size());
    }

    /** True if no leader has left a segment or a summary. */
    public boolean isEmpty() {
        return summaries.isEmpty() && catalog.segments().isEmpty();
    }

    public RemoteListing with(Summary added) {
        List<Summary> all =
                Stream.concat(summaries.stream(), Stream.of(added)).sorted().toList();
        return new RemoteListing(catalog, all, dropped, erasures, orphans, faults);
    }

    public RemoteListing with(RemoteSegment added) {
        return new RemoteListing(catalog.with(added), summaries, dropped, erasures, orphans, faults);
    }
}
