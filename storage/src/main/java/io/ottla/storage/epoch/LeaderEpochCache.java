package io.ottla.storage.epoch;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.ToLongFunction;

/**
 * The leader epochs of one partition's log, each with the offset where it began. Followers and consumers use them to
 * find the point where their log and the leader's diverge (KIP-101, KIP-279, KIP-320). Epochs and start offsets both
 * grow from entry to entry.
 *
 * <p>Owned by the partition's thread. After a change, the caller has to update {@code leader-epoch-checkpoint}.
 */
public final class LeaderEpochCache {
    private static final int UNDEFINED_EPOCH = EpochEndOffset.UNDEFINED.epoch();

    /** Sorted by epoch.  */
    private final ArrayList<EpochEntry> entries = new ArrayList<>(1);

    public LeaderEpochCache() {}

    /** A cache with the entries of a checkpoint. {@link #assign} decides between entries that contradict each other. */
    public LeaderEpochCache(List<EpochEntry> checkpoint) {
        for (EpochEntry entry : checkpoint) {
            assign(entry.epoch(), entry.startOffset());
        }
    }

    /**
     * Notes that the records of {@code epoch} begin at {@code startOffset}. Does nothing if the latest entry has this
     * epoch and does not begin later. Otherwise, adds an entry, and removes all others whose epoch or start offset is
     * equal or higher.
     *
     * @return whether the cache changed
     */
    public boolean assign(int epoch, long startOffset) {
        if (epoch < 0 || startOffset < 0) {
            throw new IllegalArgumentException("leader epoch " + epoch + " cannot start at offset " + startOffset);
        }
        if (!entries.isEmpty()) {
            EpochEntry latest = entries.getLast();
            if (latest.epoch() == epoch && latest.startOffset() <= startOffset) {
                return false;
            }
        }
        while (!entries.isEmpty() && contradicts(entries.getLast(), epoch, startOffset)) {
            entries.removeLast();
        }
        entries.add(new EpochEntry(epoch, startOffset));
        return true;
    }

    /** True if the epoch of one batch breaks the order that the epochs of its two neighbours keep. */
    public static boolean standsOut(int before, int epoch, int after) {
        return before <= after && (epoch < before || epoch > after);
    }

    private static boolean contradicts(EpochEntry earlier, int epoch, long startOffset) {
        return earlier.epoch() >= epoch || earlier.startOffset() >= startOffset;
    }

    /**
     * The largest known epoch up to {@code requestedEpoch}, with its end: the start of the next epoch, or the log's
     * end.
     *
     * <ul>
     *   <li>If the requested epoch is older than all known epochs, its records are gone. The result is the requested
     *       epoch, with the start of the oldest known epoch. A replica can continue there.
     *   <li>If the requested epoch is -1 or newer than all known epochs, or if none is known, the result is
     *       {@link EpochEndOffset#UNDEFINED}.
     * </ul>
     */
    public EpochEndOffset endOffsetFor(int requestedEpoch, long logEndOffset) {
        if (requestedEpoch == UNDEFINED_EPOCH || entries.isEmpty()) {
            return EpochEndOffset.UNDEFINED;
        }
        if (entries.getLast().epoch() == requestedEpoch) {
            return new EpochEndOffset(requestedEpoch, logEndOffset);
        }
        int higher = firstAbove(requestedEpoch, EpochEntry::epoch);
        if (higher == entries.size()) {
            return EpochEndOffset.UNDEFINED;
        }
        int foundEpoch = higher == 0 ? requestedEpoch : entries.get(higher - 1).epoch();
        return new EpochEndOffset(foundEpoch, entries.get(higher).startOffset());
    }

    /** The epoch of the record at {@code offset}; empty when the offset lies before all known epochs. */
    public OptionalInt epochForOffset(long offset) {
        int later = firstAbove(offset, EpochEntry::startOffset);
        return later == 0
                ? OptionalInt.empty()
                : OptionalInt.of(entries.get(later - 1).epoch());
    }

    /** A copy that knows the epochs of the offsets from the first to the last, and the next epoch. */
    public LeaderEpochCache copyFor(long firstOffset, long lastOffset) {
        int from = Math.max(0, firstAbove(firstOffset, EpochEntry::startOffset) - 1);
        int to = Math.min(entries.size(), firstAbove(lastOffset, EpochEntry::startOffset) + 1);
        return new LeaderEpochCache(entries.subList(from, to));
    }

    /** The latest known epoch. */
    public OptionalInt latestEpoch() {
        return entries.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(entries.getLast().epoch());
    }

    /**
     * Removes the epochs that start at {@code endOffset} or later, because the log now ends there. A negative offset
     * removes none.
     *
     * @return whether the cache changed
     */
    public boolean truncateFromEnd(long endOffset) {
        int kept = firstAbove(endOffset - 1, EpochEntry::startOffset);
        if (endOffset < 0 || kept == entries.size()) {
            return false;
        }
        entries.subList(kept, entries.size()).clear();
        return true;
    }

    /**
     * Removes the epochs that end at {@code startOffset} or before, because the log now starts there. An epoch that
     * spans this offset now begins there.
     *
     * @return whether the cache changed
     */
    public boolean truncateFromStart(long startOffset) {
        int covered = 0;
        while (covered < entries.size() && entries.get(covered).startOffset() <= startOffset) {
            covered++;
        }
        if (covered == 0) {
            return false;
        }
        EpochEntry current = entries.get(covered - 1);
        if (covered == 1 && current.startOffset() == startOffset) {
            return false;
        }
        entries.subList(0, covered).clear();
        entries.addFirst(new EpochEntry(current.epoch(), startOffset));
        return true;
    }

    /** All entries, oldest first. */
    public List<EpochEntry> entries() {
        return List.copyOf(entries);
    }

    public void clear() {
        entries.clear();
    }

    /** Index of the first entry whose {@code field} is above {@code value}, or the number of entries. */
    private int firstAbove(long value, ToLongFunction<EpochEntry> field) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (field.applyAsLong(entries.get(middle)) > value) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
