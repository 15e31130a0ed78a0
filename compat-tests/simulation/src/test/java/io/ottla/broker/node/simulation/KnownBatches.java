package io.ottla.broker.node.simulation;

import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Batches by their offsets, and the search for them in files. The search shares no code with the broker's own. */
final class KnownBatches {
    private final NavigableMap<Long, ByteBuffer> batches = new TreeMap<>();

    NavigableMap<Long, ByteBuffer> all() {
        return batches;
    }

    /** The offset after the last batch. */
    long end() {
        return batches.isEmpty()
                ? 0
                : RecordBatch.at(batches.lastEntry().getValue(), 0).nextOffset();
    }

    /** Removes the batches from an offset on, and returns them. */
    KnownBatches cutAt(long offset) {
        KnownBatches cut = new KnownBatches();
        cut.batches.putAll(batches.tailMap(offset));
        batches.tailMap(offset).clear();
        return cut;
    }

    /** The offsets of the batches that are intact in these files, also behind damage. */
    NavigableSet<Long> foundIn(List<ByteBuffer> files) {
        NavigableSet<Long> found = new TreeSet<>();
        long end = end();
        for (ByteBuffer file : files) {
            int at = 0;
            while (at + RecordBatch.HEADER_SIZE <= file.limit()) {
                long offset = file.getLong(at);
                ByteBuffer batch = offset >= 0 && offset < end ? batches.get(offset) : null;
                if (batch != null
                        && batch.limit() <= file.limit() - at
                        && batch.equals(file.slice(at, batch.limit()))) {
                    found.add(offset);
                    at += batch.limit();
                } else {
                    at++;
                }
            }
        }
        return found;
    }

    /** The offset of the first batch that these files lack; {@link #end} if they have all. */
    long firstMissingIn(List<ByteBuffer> files) {
        return firstMissingOf(foundIn(files));
    }

    long firstMissingOf(Set<Long> found) {
        return batches.keySet().stream()
                .filter(offset -> !found.contains(offset))
                .findFirst()
                .orElse(end());
    }
}
