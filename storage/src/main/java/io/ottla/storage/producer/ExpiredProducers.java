package io.ottla.storage.producer;

import io.ottla.storage.producer.ProducerSnapshot.Entry;
import io.ottla.wire.batch.Sequence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The last batches of a few expired producers of a partition. They tell a producer that goes on after a long pause from
 * one whose earlier batch has yet to arrive. Immutable.
 *
 * <p>A broker hands out the ids of its block in ascending order. So a full list keeps the highest id of each block, and
 * then the highest blocks. An id above those has never expired here, however many were dropped.
 *
 * @param entries sorted by id
 */
public record ExpiredProducers(List<Entry> entries) {
    static final ExpiredProducers NONE = new ExpiredProducers(List.of());
    static final int ENTRIES_MAX = 16;

    private static final int IDS_OF_BLOCK = 1_000;

    /** Marks such an entry in a snapshot. Kafka and earlier releases take it for a producer that has long expired. */
    private static final long TIMESTAMP_MS = Long.MIN_VALUE / 2;

    static boolean owns(Entry entry) {
        return entry.timestampMs() == TIMESTAMP_MS && entry.transactionFirstOffset() < 0;
    }

    /** Leaves out the producers of transactions, which are aborted if their batches change places. */
    ExpiredProducers with(ProducerState expired) {
        if (expired.hadMarker() || expired.isEmpty()) {
            return this;
        }
        Entry last = expired.toSnapshot();
        List<Entry> kept = new ArrayList<>(entries.size() + 1);
        int place = 0;
        for (Entry entry : entries) {
            if (entry.producerId() != last.producerId()) {
                kept.add(entry);
            }
            place += entry.producerId() < last.producerId() ? 1 : 0;
        }
        kept.add(
                place,
                new Entry(
                        last.producerId(),
                        last.epoch(),
                        last.lastSequence(),
                        last.lastOffset(),
                        last.offsetDelta(),
                        TIMESTAMP_MS,
                        -1,
                        -1));
        if (kept.size() > ENTRIES_MAX) {
            kept.remove(leastTelling(kept));
        }
        return new ExpiredProducers(Collections.unmodifiableList(kept));
    }

    private static int leastTelling(List<Entry> sorted) {
        for (int index = 0; index < ENTRIES_MAX; index++) {
            if (standsFor(sorted.get(index + 1), sorted.get(index).producerId())) {
                return index;
            }
        }
        return 0;
    }

    /** True if this batch may be the next one of an expired producer. */
    public boolean mayContinue(long producerId, short epoch, int firstSequence) {
        return entries.stream()
                .filter(entry -> entry.producerId() == producerId)
                .findAny()
                .map(last -> last.epoch() == epoch && Sequence.follows(last.lastSequence(), firstSequence))
                .orElseGet(() -> mayHaveDropped(producerId));
    }

    private boolean mayHaveDropped(long producerId) {
        return entries.size() >= ENTRIES_MAX
                && (producerId < entries.getFirst().producerId()
                        || entries.stream().anyMatch(entry -> standsFor(entry, producerId)));
    }

    private static boolean standsFor(Entry entry, long producerId) {
        return producerId < entry.producerId() && producerId / IDS_OF_BLOCK == entry.producerId() / IDS_OF_BLOCK;
    }
}
