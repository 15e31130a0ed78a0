package io.ottla.broker.data.share.flight;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The offsets of a log's batches. */
final class OutlinedLog {
    record Batch(long baseOffset, long lastOffset, boolean isAborted) {}

    private final NavigableMap<Long, Batch> byLastOffset = new TreeMap<>();
    private long endOffset;

    void append(long... sizes) {
        for (long size : sizes) {
            add(size, false);
        }
    }

    void add(long size, boolean isAborted) {
        Batch batch = new Batch(endOffset, endOffset + size - 1, isAborted);
        byLastOffset.put(batch.lastOffset, batch);
        endOffset += size;
    }

    /** Removes the first batch that reaches this offset, as compaction does. */
    void remove(long offset) {
        byLastOffset.tailMap(offset, true).pollFirstEntry();
    }

    long endOffset() {
        return endOffset;
    }

    List<Batch> from(long offset) {
        return List.copyOf(byLastOffset.tailMap(offset).values());
    }
}
