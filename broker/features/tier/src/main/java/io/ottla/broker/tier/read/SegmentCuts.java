package io.ottla.broker.tier.read;

import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.segment.IndexLayout;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Divides a segment into pieces of whole batches. The cuts come from its offset index, which may lack a checksum, and names
 * only the last offset of a batch. So the downloads correct them. For use by one thread.
 */
final class SegmentCuts {
    private final RemoteSegment segment;
    private final NavigableMap<Long, Cut> byOffset = new TreeMap<>();

    SegmentCuts(RemoteSegment segment, ByteBuffer offsetIndex, int pieceBytes) {
        this.segment = segment;
        Cut last = Cut.startOf(segment);
        byOffset.put(last.offset(), last);
        while (offsetIndex.remaining() >= IndexLayout.OFFSET.entrySize()) {
            long offset = segment.baseOffset() + offsetIndex.getInt();
            int position = offsetIndex.getInt();
            if (position >= (long) last.position() + pieceBytes) {
                Cut cut = new Cut(offset, position, false);
                last = offer(cut) ? cut : last;
            }
        }
    }

    /** The last cut before the record at an offset of the segment. */
    Cut before(long offset) {
        return byOffset.floorEntry(offset).getValue();
    }

    /** The next cut, or the segment's end. */
    Cut after(Cut cut) {
        Map.Entry<Long, Cut> next = byOffset.higherEntry(cut.offset());
        return next == null ? new Cut(segment.nextOffset(), segment.sizeBytes(), true) : next.getValue();
    }

    /** Notes that good batches fill the range between two cuts. */
    void confirm(Cut start, Cut end) {
        if (!after(start).equals(end)) {
            byOffset.tailMap(start.offset(), false)
                    .values()
                    .removeIf(cut -> cut.position() <= end.position() || cut.offset() <= end.offset());
            offer(end);
        }
    }

    /**
     * Notes that a cut is wrong, or that its batch is damaged.
     *
     * @param next where the batch after it seems to begin
     */
    void refute(Cut start, Optional<Cut> next) {
        if (!start.isSure()) {
            byOffset.remove(start.offset(), start);
        }
        next.ifPresent(this::offer);
    }

    /** Adds a cut if it lies between its neighbours. */
    private boolean offer(Cut cut) {
        if (cut.offset() <= segment.baseOffset() || cut.offset() >= segment.nextOffset()) {
            return false;
        }
        return before(cut.offset()).position() < cut.position()
                && cut.position() < after(cut).position()
                && byOffset.putIfAbsent(cut.offset(), cut) == null;
    }
}
