package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.batch.BatchRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks one partition of a {@link SimulatedQueue} that keeps each key's order.
 *
 * <ul>
 *   <li>A record is delivered only after the one before it with its key was accepted, or has a dead letter.
 *   <li>No record comes again after a later one of its key, but from a deposed leader.
 *   <li>A delivered record equals that in the log.
 * </ul>
 */
final class KeyHistory {
    /** A window, and the rest of a batch. */
    private static final int PASSED_OFFSETS = SimulatedQueue.WINDOW + 20;

    /** @param askedMs the arrival of its fetch, or the lowest time if that was at a deposed leader */
    private record Delivered(BatchRecord record, long askedMs, long receivedMs) {}

    /**
     * @param followers the records that had to wait for an earlier one of their key
     * @param passers the records that came before the end of one that lies more than a window earlier
     */
    record Counts(long followers, long passers) {
        Counts plus(Counts other) {
            return new Counts(followers + other.followers, passers + other.passers);
        }
    }

    private final NavigableMap<Long, List<Delivered>> deliveries = new TreeMap<>();
    private final Map<Long, Long> endedMs = new HashMap<>();

    void delivered(BatchRecord record, long askedMs, long receivedMs) {
        deliveries
                .computeIfAbsent(record.offset(), any -> new ArrayList<>())
                .add(new Delivered(record, askedMs, receivedMs));
    }

    /** Notes a time before which the record was neither accepted nor a dead letter. */
    void ended(long offset, long earliestMs) {
        endedMs.merge(offset, earliestMs, Math::min);
    }

    Counts check(List<BatchRecord> committed) {
        Map<ByteBuffer, Long> lastOfKey = new HashMap<>();
        int followers = 0;
        for (BatchRecord record : committed) {
            Long before = record.key() == null ? null : lastOfKey.put(record.key(), record.offset());
            for (Delivered delivery : deliveries.getOrDefault(record.offset(), List.of())) {
                assertThat(delivery.record).isEqualTo(record);
                if (before != null) {
                    checkFollows(delivery, before);
                }
            }
            followers += before == null ? 0 : 1;
        }
        return new Counts(followers, passers(committed));
    }

    private long passers(List<BatchRecord> committed) {
        NavigableMap<Long, Long> allEndedMs = new TreeMap<>(Map.of(Long.MIN_VALUE, Long.MIN_VALUE));
        for (BatchRecord record : committed) {
            long ms = endedMs.getOrDefault(record.offset(), Long.MIN_VALUE);
            allEndedMs.put(record.offset(), Math.max(ms, allEndedMs.lastEntry().getValue()));
        }
        return deliveries.entrySet().stream()
                .filter(all -> all.getValue().getFirst().receivedMs
                        < allEndedMs.floorEntry(all.getKey() - PASSED_OFFSETS).getValue())
                .count();
    }

    private void checkFollows(Delivered later, long earlierOffset) {
        assertThat(endedMs.get(earlierOffset))
                .as("the end of offset %s, before the delivery of %s", earlierOffset, later.record.offset())
                .isLessThanOrEqualTo(later.receivedMs);
        for (Delivered earlier : deliveries.getOrDefault(earlierOffset, List.of())) {
            assertThat(earlier.askedMs)
                    .as("a fetch of offset %s, before the delivery of %s", earlierOffset, later.record.offset())
                    .isLessThanOrEqualTo(later.receivedMs);
        }
    }
}
