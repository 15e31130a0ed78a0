package io.ottla.controller.raft;

import io.ottla.controller.image.OffsetAndEpoch;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Describes a quorum member's metadata log: its bounds, where each epoch begins, and the latest snapshot. Immutable.
 *
 * <pre>
 *   offset 0                   start                    endOffset
 *   ├── only in the snapshot ──┼── records in the log ──┤
 * </pre>
 *
 * @param snapshot the end of the latest snapshot; {@link OffsetAndEpoch#NOTHING} if there is none
 * @param start the offset of the first record, with the epoch of the record before it. A follower whose log ends at
 *     this offset, in this epoch, lacks only the records that are in this log
 * @param endOffset one more than the offset of the last record
 * @param epochStarts the offset of each epoch's first record in the log
 */
public record LogView(
        OffsetAndEpoch snapshot, OffsetAndEpoch start, long endOffset, NavigableMap<Integer, Long> epochStarts) {
    private static final OffsetAndEpoch ORIGIN = new OffsetAndEpoch(0, 0);

    /** A leader begins its epoch with a record of its election, and may add {@code kraft.version} and the voters. */
    private static final int OPENING_RECORDS_MAX = 3;

    public static final LogView EMPTY = new LogView(OffsetAndEpoch.NOTHING, ORIGIN, 0, Collections.emptyNavigableMap());

    public LogView {
        epochStarts = Collections.unmodifiableNavigableMap(epochStarts);
    }

    /** Describes only the end of a log. This is enough if no other node fetches from the log. */
    public static LogView endingWith(int lastEpoch, long endOffset) {
        return startingAt(new OffsetAndEpoch(endOffset, lastEpoch));
    }

    /** A log without records. The next record gets the offset of {@code start}. */
    public static LogView startingAt(OffsetAndEpoch start) {
        return new LogView(OffsetAndEpoch.NOTHING, start, start.offset(), Collections.emptyNavigableMap());
    }

    /** A log without records that goes on after {@code snapshot}. */
    public static LogView after(OffsetAndEpoch snapshot) {
        return new LogView(snapshot, snapshot, snapshot.offset(), Collections.emptyNavigableMap());
    }

    /** The epoch of the last record, or 0 if there never was one. */
    public int lastEpoch() {
        return epochStarts.isEmpty() ? start.epoch() : epochStarts.lastKey();
    }

    /** One more than the last offset, with the epoch of the last record. */
    OffsetAndEpoch end() {
        return new OffsetAndEpoch(endOffset, lastEpoch());
    }

    /** A copy with records of {@code epoch} added up to {@code newEndOffset}. */
    public LogView with(int epoch, long newEndOffset) {
        if (epoch < lastEpoch() || newEndOffset < endOffset) {
            throw new IllegalArgumentException(
                    "records of epoch " + epoch + " up to offset " + newEndOffset + " cannot follow " + this);
        }
        TreeMap<Integer, Long> starts = new TreeMap<>(epochStarts);
        starts.putIfAbsent(epoch, endOffset);
        return new LogView(snapshot, start, newEndOffset, starts);
    }

    /** A copy that ends at {@code newEndOffset}. */
    LogView truncatedTo(long newEndOffset) {
        TreeMap<Integer, Long> starts = new TreeMap<>(epochStarts);
        starts.values().removeIf(first -> first >= newEndOffset);
        return new LogView(snapshot, start, newEndOffset, starts);
    }

    /** A copy with a new snapshot, and without the records before {@code newStartOffset}. */
    public LogView trimmed(OffsetAndEpoch newSnapshot, long newStartOffset) {
        int epochBefore = start.epoch();
        TreeMap<Integer, Long> starts = new TreeMap<>();
        for (Map.Entry<Integer, Long> epoch : epochStarts.entrySet()) {
            if (epoch.getValue() < newStartOffset) {
                epochBefore = epoch.getKey();
            }
            if (endOf(epoch.getKey()).offset() > newStartOffset) {
                starts.put(epoch.getKey(), Math.max(epoch.getValue(), newStartOffset));
            }
        }
        return new LogView(newSnapshot, new OffsetAndEpoch(newStartOffset, epochBefore), endOffset, starts);
    }

    /**
     * Returns {@code epoch} and the offset after its last record. If {@code epoch} has no records, returns the same for
     * the last epoch before it. Epochs that ended before {@code start} are unknown. For these, returns the offset of
     * {@code start} and epoch 0.
     */
    OffsetAndEpoch endOf(int epoch) {
        Map.Entry<Integer, Long> found = epochStarts.floorEntry(epoch);
        if (found == null) {
            return epoch >= start.epoch() ? start : new OffsetAndEpoch(start.offset(), 0);
        }
        Map.Entry<Integer, Long> next = epochStarts.higherEntry(epoch);
        return new OffsetAndEpoch(next == null ? endOffset : next.getValue(), found.getKey());
    }

    /** The last epoch before {@code epoch} that has more than its opening records, or else that of the log's start. */
    int lastBusyEpochBefore(int epoch) {
        for (Map.Entry<Integer, Long> earlier :
                epochStarts.headMap(epoch, false).descendingMap().entrySet()) {
            if (endOf(earlier.getKey()).offset() - earlier.getValue() > OPENING_RECORDS_MAX) {
                return earlier.getKey();
            }
        }
        return start.epoch();
    }

    /** Tells if a log that ends at {@code end} has all records of this log. */
    boolean isCoveredBy(OffsetAndEpoch end) {
        return end.epoch() > lastEpoch() || (end.epoch() == lastEpoch() && end.offset() >= endOffset);
    }

    /**
     * Tells if a follower whose log ends at {@code end} must first fetch the snapshot. This is so when the records
     * after {@code end} were deleted, or when this log does not know the epoch of {@code end}. A new follower also
     * fetches the snapshot, because that is faster.
     */
    boolean needsSnapshot(OffsetAndEpoch end) {
        boolean isNew = end.offset() == 0 && snapshot.offset() > 0;
        return isNew || end.offset() < start.offset() || end.epoch() < start.epoch();
    }
}
