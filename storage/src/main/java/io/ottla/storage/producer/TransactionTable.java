package io.ottla.storage.producer;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The transactions that hold back the last stable offset. Some are open. Others have ended, but their markers are not
 * replicated yet. Owned by one {@link ProducerStateTable}.
 */
final class TransactionTable {
    /** Half of this is more than the {@link UndoLog} can take back. */
    static final int UNREPLICATED_MAX = 8_192;

    // The maps are created when needed, since most partitions never see a transaction.

    /** The producer id of each open transaction. The key is the transaction's first offset. */
    private NavigableMap<Long, Long> open = Collections.emptyNavigableMap();
    /** The marker's offset of each ended transaction. The key is the transaction's first offset. */
    private NavigableMap<Long, Long> unreplicated = Collections.emptyNavigableMap();

    void begin(long producerId, long firstOffset) {
        open = open.isEmpty() ? new TreeMap<>() : open;
        open.put(firstOffset, producerId);
    }

    /** Ends the transaction that began at {@code firstOffset}. */
    CompletedTransaction complete(long firstOffset, ProducerAppend.Marker marker) {
        Long producerId = open.isEmpty() ? null : open.remove(firstOffset);
        if (producerId == null || producerId != marker.producerId()) {
            throw new IllegalStateException("producer " + marker.producerId() + " has no open transaction at offset "
                    + firstOffset + ": the transaction table and the producer's state contradict each other");
        }
        unreplicated = unreplicated.isEmpty() ? new TreeMap<>() : unreplicated;
        unreplicated.put(firstOffset, marker.firstOffset());
        if (unreplicated.size() > UNREPLICATED_MAX) {
            mergeOlderHalf();
        }
        long lastStableOffset = firstOpenOffset().orElse(marker.firstOffset() + 1);
        return new CompletedTransaction(
                marker.producerId(), firstOffset, marker.firstOffset(), !marker.commit(), lastStableOffset);
    }

    /**
     * Lets the transactions that ended first count as one. The high watermark stands still during a replay or a move, which
     * may pass millions. The last stable offset can only be lower for it, until all their markers are replicated.
     */
    private void mergeOlderHalf() {
        long[] markerOffsets = unreplicated.values().stream()
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        long lastMarkerOffset = markerOffsets[markerOffsets.length / 2];
        long firstOffset = unreplicated.entrySet().stream()
                .filter(ended -> ended.getValue() <= lastMarkerOffset)
                .findFirst()
                .orElseThrow()
                .getKey();
        settleBelow(lastMarkerOffset + 1);
        unreplicated.put(firstOffset, lastMarkerOffset);
    }

    /** Takes back the beginning of the open transaction at {@code firstOffset}. */
    void forget(long firstOffset) {
        open.remove(firstOffset);
    }

    /** Makes the transaction at {@code firstOffset} open, also if an unreplicated marker has ended it. */
    void reopen(long producerId, long firstOffset) {
        if (!unreplicated.isEmpty()) {
            unreplicated.remove(firstOffset);
        }
        begin(producerId, firstOffset);
    }

    /** Forgets the ended transactions whose marker lies below {@code offset}. */
    void settleBelow(long offset) {
        if (!unreplicated.isEmpty()) {
            unreplicated.values().removeIf(markerOffset -> markerOffset < offset);
        }
    }

    /** The producers of the open transactions, oldest transaction first. */
    Collection<Long> openProducerIds() {
        return open.values();
    }

    OptionalLong firstOpenOffset() {
        return firstKey(open);
    }

    /**
     * The first offset of the oldest transaction that was open when the log ended at {@code endOffset}. If none was
     * open then, the result is empty, or the first offset of a later transaction. Call this before {@link #settleBelow}
     * forgets the transactions that have ended since.
     */
    OptionalLong firstOpenOffset(long endOffset) {
        for (Map.Entry<Long, Long> ended : unreplicated.entrySet()) {
            if (ended.getValue() >= endOffset) {
                return least(firstOpenOffset(), OptionalLong.of(ended.getKey()));
            }
        }
        return firstOpenOffset();
    }

    OptionalLong firstUnstableOffset() {
        return least(firstKey(open), firstKey(unreplicated));
    }

    private static OptionalLong least(OptionalLong one, OptionalLong other) {
        if (one.isPresent() && other.isPresent()) {
            return OptionalLong.of(Math.min(one.getAsLong(), other.getAsLong()));
        }
        return one.isPresent() ? one : other;
    }

    boolean hasUnreplicated() {
        return !unreplicated.isEmpty();
    }

    void replaceBy(TransactionTable other) {
        open = new TreeMap<>(other.open);
        unreplicated = new TreeMap<>(other.unreplicated);
    }

    void clear() {
        open = Collections.emptyNavigableMap();
        unreplicated = Collections.emptyNavigableMap();
    }

    private static OptionalLong firstKey(NavigableMap<Long, Long> offsets) {
        return offsets.isEmpty() ? OptionalLong.empty() : OptionalLong.of(offsets.firstKey());
    }
}
