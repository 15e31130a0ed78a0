package io.ottla.tools.encode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.placement.Partitioner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The records that are read but not yet passed on. kcat and the console list one partition after another, so a key that
 * has moved may have its old value last. Such records are merged by their timestamps, and each partition keeps its order.
 */
final class HeldDrafts {
    /** The heap of a record, besides its text. */
    private static final int OVERHEAD_BYTES = 400;

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 3;

    /** @param latestMs the highest timestamp of the record's partition so far */
    record Held(long lineNumber, Draft draft, long latestMs) {}

    private final List<Held> held = new ArrayList<>();
    private final Map<Integer, Long> latestMs = new HashMap<>();
    private final Map<Long, Integer> partitionsOfKeys = new HashMap<>();
    private long bytes;
    private boolean hasMovedKey;

    /** @param length the characters of the record's text */
    void add(long lineNumber, Draft draft, long length) {
        bytes += OVERHEAD_BYTES + 2 * length;
        if (!draft.isCopy()) {
            held.add(new Held(lineNumber, draft, Long.MAX_VALUE));
            return;
        }
        Draft.Place place = draft.place().orElseThrow();
        held.add(new Held(
                lineNumber,
                draft,
                latestMs.merge(place.partition(), draft.timestampMs().orElse(0L), Math::max)));
        byte[] key = switch (draft.key()) {
            case Draft.Bytes given -> given.bytes();
            case Draft.Text text -> text.json().getBytes(UTF_8);
        };
        // Only 'ottla read' prints a key's checksum, and it has merged the partitions already.
        if (key != null
                && place.keyChecksum().isEmpty()
                && place.partitionCount().orElse(0) != 1) {
            Integer former = partitionsOfKeys.put(Partitioner.fingerprintOf(key), place.partition());
            hasMovedKey |= former != null && former != place.partition();
        }
    }

    /** True if further lines may have to go before these, and the heap has room for more. */
    boolean awaitsOtherPartitions() {
        return !partitionsOfKeys.isEmpty() && bytes < BYTES_MAX;
    }

    List<Held> all() {
        return held;
    }

    /** For a file that has the newest record first. */
    HeldDrafts byOffset() {
        HeldDrafts sorted = new HeldDrafts();
        held.stream()
                .sorted(Comparator.comparingLong(each ->
                        each.draft().place().flatMap(Draft.Place::offset).orElse(0L)))
                .forEach(each -> sorted.add(each.lineNumber(), each.draft(), 0));
        return sorted;
    }

    /** Merges the partitions if a key is in several. Returns false if the records keep their order. */
    boolean merge() {
        if (hasMovedKey) {
            held.sort(Comparator.comparingLong(Held::latestMs));
        }
        return hasMovedKey;
    }

    void clear() {
        held.clear();
        latestMs.clear();
        partitionsOfKeys.clear();
        bytes = 0;
        hasMovedKey = false;
    }
}
