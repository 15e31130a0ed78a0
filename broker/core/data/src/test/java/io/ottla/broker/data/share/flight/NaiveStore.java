package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.broker.data.share.state.StateWrite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A share coordinator's state of one share partition, with an entry for each record. */
final class NaiveStore {
    record Entry(int deliveryCount, int state) {}

    private static final Comparator<Entry> PROGRESS =
            Comparator.comparingInt(Entry::deliveryCount).thenComparingInt(Entry::state);

    final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private long startOffset;

    void apply(StateWrite write) {
        for (StateBatch batch : write.batches()) {
            Entry entry = new Entry(batch.deliveryCount(), batch.deliveryState());
            for (long offset = batch.firstOffset(); offset <= batch.lastOffset(); offset++) {
                entries.merge(offset, entry, (old, next) -> PROGRESS.compare(old, next) > 0 ? old : next);
            }
        }
        startOffset = Math.max(startOffset, write.startOffset());
        entries.headMap(startOffset).clear();
    }

    ShareState read() {
        List<StateBatch> batches = new ArrayList<>();
        entries.forEach((offset, entry) -> {
            long first =
                    entry.equals(entries.get(offset - 1)) ? batches.removeLast().firstOffset() : offset;
            batches.add(new StateBatch(first, offset, (byte) entry.state, (short) entry.deliveryCount));
        });
        return new ShareState(0, startOffset, batches);
    }
}
