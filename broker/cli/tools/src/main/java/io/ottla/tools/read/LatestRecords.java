package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ottla.tools.command.FailedException;
import io.ottla.tools.registry.Part;
import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * The newest record of each key of one topic, unless that is a tombstone. Offsets decide within a partition, and
 * timestamps between partitions.
 *
 * <p>Records that fit into their part of the heap are passed on in the order of their keys. Otherwise only their places
 * are kept, and a second pass reads them.
 *
 * <p>Compaction may remove a record before the read reaches it. The key then has a later record, which may lie beyond
 * the end at which the read was to stop. So both passes go on into the records that were written meanwhile.
 */
final class LatestRecords implements Source {
    /** The heap of a key with its place, besides the key's bytes. */
    private static final int KEY_OVERHEAD_BYTES = 140;

    /** Each round reads what was written during the round before, and so is usually much shorter. */
    private static final int CATCH_UP_ROUNDS_MAX = 8;

    /** A shorter round leaves no time for a record to be replaced, and for its segment to be closed and compacted. */
    private static final Duration SAFE_ROUND_MAX = Duration.ofSeconds(1);

    /** A key's last record in one partition. */
    private static final class Place {
        private final int partition;

        /** The key's place in a further partition; null for most keys. */
        private final Place other;

        private long offset;
        private long timestampMs;
        private int valueHash;
        private boolean isTombstone;

        /** True while the second pass has yet to meet the key. */
        private boolean isDue;

        /** Null for a tombstone, and once the records have outgrown their room. */
        private ConsumerRecord<byte[], byte[]> record;

        Place(int partition, Place other) {
            this.partition = partition;
            this.other = other;
        }
    }

    private final Scan scan;
    private final Filter filter;
    private final Decoder decoder;
    private final Printer printer;
    private final long heapBytes;
    private final Map<String, Place> places = new HashMap<>();
    private Tail tail;
    private String topic;
    private long keyBytes;
    private long heldBytes;
    private boolean holdsRecords = true;
    private long keyless;

    /** @param heapBytes the keys may take half of it, and the records an eighth */
    LatestRecords(Scan scan, Filter filter, Decoder decoder, Printer printer, long heapBytes) {
        this.scan = scan;
        this.filter = filter;
        this.decoder = decoder;
        this.printer = printer;
        this.heapBytes = heapBytes;
    }

    /**
     * Call this once, before {@link #read}.
     *
     * @param rivals takes the newest timestamp that the ranges have, and returns further ranges to search
     * @param afterRanges has the records that are written during the read
     */
    LatestRecords find(
            Map<TopicPartition, Range> ranges, LongFunction<Map<TopicPartition, Range>> rivals, Tail afterRanges) {
        tail = afterRanges;
        gather(ranges);
        gather(rivals.apply(places.values().stream()
                .mapToLong(first -> newestOf(first).timestampMs)
                .max()
                .orElse(Long.MIN_VALUE)));
        catchUp();
        long ties = places.values().stream().filter(LatestRecords::isTied).count();
        places.replaceAll((_, first) -> newestOf(first));
        int withDeleted = places.size();
        places.values().removeIf(place -> place.isTombstone);
        if (ties > 0) {
            printer.warnOfFlaw("keys whose newest value is unknown, since two partitions have one with the same"
                    + " timestamp: " + ties);
        }
        if (keyless > 0) {
            printer.warn("records that are left out, since they have no key: " + keyless);
        }
        if (withDeleted > 0 && places.isEmpty()) {
            printer.warn((withDeleted == 1 ? "the key is" : "all keys are") + " deleted by a tombstone");
        }
        return this;
    }

    /** True if any chosen record has a key, also if a tombstone has deleted that key. */
    boolean hasMetKey() {
        return keyBytes > 0;
    }

    /** Ends after a round without gaps. The markers of transactions are gaps too, so a busy topic may have no such round. */
    private void catchUp() {
        for (int round = 1; ; round++) {
            long startNanos = System.nanoTime();
            Map<TopicPartition, Range> added = tail.advance();
            if (gather(added) == added.values().stream().mapToLong(Range::size).sum()) {
                return;
            }
            if (round == CATCH_UP_ROUNDS_MAX) {
                if (System.nanoTime() - startNanos > SAFE_ROUND_MAX.toNanos()) {
                    printer.warnOfFlaw(
                            "the read cannot keep up with the producers, so compaction may have hidden keys");
                }
                return;
            }
        }
    }

    /** Returns the number of records in the ranges. */
    private long gather(Map<TopicPartition, Range> ranges) {
        long searchedBefore = filter.searched();
        scan.read(ranges, record -> {
            // A condition must not pick an old value, so it applies only to the newest record.
            if (filter.isChosen(record)) {
                note(record);
            }
            return Scan.Next.RECORD;
        });
        return filter.searched() - searchedBefore;
    }

    private void note(ConsumerRecord<byte[], byte[]> record) {
        if (record.key() == null) {
            keyless++;
            return;
        }
        topic = record.topic();
        Place place = placeOf(nameOf(record), record.partition());
        place.offset = record.offset();
        place.timestampMs = record.timestamp();
        place.valueHash = Arrays.hashCode(record.value());
        place.isTombstone = record.value() == null;
        if (holdsRecords) {
            heldBytes -= place.record == null ? 0 : Scan.heapBytesOf(place.record);
            place.record = place.isTombstone ? null : record;
            heldBytes += place.isTombstone ? 0 : Scan.heapBytesOf(record);
            if (heldBytes > heapBytes / 8) {
                holdsRecords = false;
                places.values().forEach(first -> chainOf(first).forEach(each -> each.record = null));
            }
        }
    }

    /** A key stays the same key under a new version of its schema, although its bytes change. */
    private String nameOf(ConsumerRecord<byte[], byte[]> record) {
        return decoder.decoded(record, Part.KEY)
                .map(key -> WantedKey.inOneOrder(key.json()))
                .orElseGet(() -> new String(record.key(), ISO_8859_1));
    }

    private Place placeOf(String name, int partition) {
        Place first = places.get(name);
        for (Place place = first; place != null; place = place.other) {
            if (place.partition == partition) {
                return place;
            }
        }
        keyBytes += KEY_OVERHEAD_BYTES + name.length();
        if (keyBytes > heapBytes / 2) {
            throw new FailedException(String.format(
                    Locale.ROOT,
                    "the heap holds only %,d keys for --latest; raise it, as by OTTLA_HEAP=4g",
                    places.size()));
        }
        Place added = new Place(partition, first);
        places.put(name, added);
        return added;
    }

    private static Stream<Place> chainOf(Place first) {
        return Stream.iterate(first, Objects::nonNull, place -> place.other);
    }

    private static Place newestOf(Place first) {
        return first.other == null
                ? first
                : chainOf(first)
                        .max(Comparator.comparingLong(place -> place.timestampMs))
                        .orElseThrow();
    }

    private static boolean isTied(Place first) {
        Place newest = newestOf(first);
        return first.other != null
                && chainOf(first)
                        .anyMatch(place ->
                                place.timestampMs == newest.timestampMs && place.valueHash != newest.valueHash);
    }

    @Override
    public boolean read(Scan.Visitor visitor) {
        if (!holdsRecords) {
            return readAgain(visitor);
        }
        return places.keySet().stream()
                .sorted()
                .map(name -> places.get(name).record)
                .allMatch(record -> !filter.hasContent(record) || visitor.visit(record) != Scan.Next.STOP);
    }

    private boolean readAgain(Scan.Visitor visitor) {
        Map<TopicPartition, Range> ranges = new HashMap<>();
        for (Place place : places.values()) {
            ranges.merge(
                    new TopicPartition(topic, place.partition),
                    new Range(place.offset, place.offset + 1),
                    (one, other) -> new Range(Math.min(one.from(), other.from()), Math.max(one.end(), other.end())));
        }
        places.values().forEach(place -> place.isDue = true);
        Tail later = tail.copy();
        for (int round = 0; round <= CATCH_UP_ROUNDS_MAX && !ranges.isEmpty(); round++) {
            if (!scan.read(ranges, record -> passOnIfDue(record, visitor))) {
                return false;
            }
            ranges = dueKeys() == 0 ? Map.of() : later.advance();
        }
        if (dueKeys() > 0) {
            printer.warnOfFlaw(
                    "keys that are left out, since their records were deleted during the read: " + dueKeys());
        }
        return true;
    }

    private long dueKeys() {
        return places.values().stream().filter(place -> place.isDue).count();
    }

    /** If compaction has removed a key's record since the first pass, the key's next record takes its place. */
    private Scan.Next passOnIfDue(ConsumerRecord<byte[], byte[]> record, Scan.Visitor visitor) {
        Place place = record.key() == null ? null : places.get(nameOf(record));
        if (place == null
                || !place.isDue
                || place.partition != record.partition()
                || record.offset() < place.offset
                || !filter.isChosen(record)) {
            return Scan.Next.RECORD;
        }
        place.isDue = false;
        return record.value() != null && filter.hasContent(record) ? visitor.visit(record) : Scan.Next.RECORD;
    }
}
