package io.ottla.tools.read;

import io.ottla.broker.text.placement.KeySample;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.tools.registry.Part;
import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the partitions of one topic that have a key. A topic does not store how its producers place keys, so:
 *
 * <ol>
 *   <li>A sample of each partition shows the hashes and the former numbers of partitions. If those leave a sampled key
 *       unexplained, all partitions are searched.
 *   <li>The key's partitions by these hashes are searched, and the newer half of its partitions by the other hashes.
 *   <li>If none has the key, all other records are searched.
 * </ol>
 *
 * <p>For {@code --latest}, only a later record in another partition can change the result. Those are searched too, so
 * the result does not depend on the sample.
 */
final class KeyLookup {
    /** With up to this many offsets in the average partition, a sample saves little. */
    private static final long FEW_OFFSETS = 200;

    // The bounds of the sample.
    private static final int OFFSETS_FOR_A_SAMPLED_ONE = 100;
    private static final int SAMPLED_RECORDS_MAX = 20_000;
    private static final int SPOT_RECORDS_MIN = 3;

    /** The sampled places of each partition. */
    private enum Spot {
        OLDEST,
        /** Differs from partition to partition, so that the spots cover the topic's history. */
        BETWEEN,
        NEWEST
    }

    private final WantedKey key;
    private final String topic;
    private final int partitionCount;
    private final Map<TopicPartition, Range> logs;
    private final Printer printer;
    private final KeySample sample = new KeySample();
    private final Set<byte[]> spellings = new TreeSet<>(Arrays::compare);
    private final Set<Integer> homes = new TreeSet<>();
    private final Map<TopicPartition, Range> found = new HashMap<>();
    private boolean hasSchemaInHeaders;

    /** Present if the key was found without a search of all partitions. */
    private Optional<String> caveat = Optional.empty();

    /** @param ranges the chosen offsets, also of other topics */
    KeyLookup(WantedKey key, String topic, int partitionCount, Map<TopicPartition, Range> ranges, Printer printer) {
        this.key = key;
        this.topic = topic;
        this.partitionCount = partitionCount;
        this.printer = printer;
        logs = new HashMap<>(ranges);
        logs.entrySet()
                .removeIf(log ->
                        !log.getKey().topic().equals(topic) || log.getValue().isEmpty());
    }

    /** Returns the ranges that have the key's records. */
    Map<TopicPartition, Range> inAllPartitions(Scan scan) {
        search(scan, logs);
        return found;
    }

    /** @param sampler fetches little at a time */
    Map<TopicPartition, Range> inLikelyPartitions(Scan scan, Scan sampler) {
        long offsets = logs.values().stream().mapToLong(Range::size).sum();
        if (logs.size() <= Partitioner.values().length || offsets <= FEW_OFFSETS * logs.size()) {
            return inAllPartitions(scan);
        }
        takeSample(sampler, Math.min(SAMPLED_RECORDS_MAX, offsets / OFFSETS_FOR_A_SAMPLED_ONE));
        List<KeySample.Spread> spreads = hasSchemaInHeaders ? List.of() : sample.spreads(partitionCount);
        if (spreads.isEmpty() || spellings.isEmpty()) {
            printer.warn("searching all partitions of " + topic
                    + ", since a sample of its keys does not show where the key belongs");
            return inAllPartitions(scan);
        }
        Map<TopicPartition, Range> likely = likelyRanges(spreads);
        search(scan, likely);
        String hashes = spreads.stream()
                .map(spread -> spread.partitioner().title())
                .distinct()
                .collect(Collectors.joining(" and "));
        String place = (homes.size() == 1 ? "partition " : "partitions ")
                + homes.stream().map(String::valueOf).collect(Collectors.joining(",")) + " of " + topic;
        if (found.isEmpty()) {
            printer.warn(
                    "searching all partitions, since the key is not in " + place + ", where it belongs by " + hashes);
            Map<TopicPartition, Range> rest = new HashMap<>(logs);
            likely.forEach((partition, range) ->
                    rest.put(partition, new Range(logs.get(partition).from(), range.from())));
            search(scan, rest);
        } else if (found.keySet().stream().allMatch(partition -> homes.contains(partition.partition()))) {
            caveat = Optional.of("the output may be incomplete: it has only the key's records in " + place
                    + ", since a sample of the keys goes by " + hashes
                    + ". A producer with another partitioner may have put some elsewhere; --all-partitions finds all");
        } else {
            printer.warn("searching all partitions, since the key is outside of " + place + ", where it belongs by "
                    + hashes);
            return inAllPartitions(scan);
        }
        return found;
    }

    /** Empty if all partitions were searched. */
    Optional<String> caveat() {
        return caveat;
    }

    /** Returns the ranges of the unsearched partitions that may have a record of the key from this time on. */
    Map<TopicPartition, Range> rivalsFrom(long timestampMs, Bounds bounds) {
        if (caveat.isEmpty()) {
            return Map.of();
        }
        Map<TopicPartition, Range> rivals = new HashMap<>(logs);
        rivals.keySet().removeIf(partition -> homes.contains(partition.partition()));
        if (timestampMs > 0) {
            Map<TopicPartition, Long> firsts = bounds.firstOffsetsAt(rivals.keySet(), timestampMs);
            rivals.replaceAll((partition, log) -> log.within(new Range(firsts.get(partition), Long.MAX_VALUE)));
            rivals.values().removeIf(Range::isEmpty);
        }
        return Map.copyOf(rivals);
    }

    private void takeSample(Scan sampler, long records) {
        long spotRecords = Math.max(SPOT_RECORDS_MIN, records / Spot.values().length / logs.size());
        for (Spot spot : Spot.values()) {
            Map<TopicPartition, Range> ranges = new HashMap<>(logs);
            ranges.replaceAll((partition, log) -> {
                long from = switch (spot) {
                    case OLDEST -> log.from();
                    case BETWEEN -> log.from() + (long) (log.size() * (partition.partition() + 0.5) / partitionCount);
                    case NEWEST -> log.end() - spotRecords;
                };
                return log.within(new Range(from, Long.MAX_VALUE));
            });
            Map<Integer, Long> counts = new HashMap<>();
            sampler.read(ranges, record -> {
                note(record);
                return counts.merge(record.partition(), 1L, Long::sum) < spotRecords
                        ? Scan.Next.RECORD
                        : Scan.Next.PARTITION;
            });
        }
    }

    private void note(ConsumerRecord<byte[], byte[]> record) {
        if (record.key() != null) {
            sample.add(record.key(), record.partition());
            key.bytesBeside(record).ifPresent(spellings::add);
            hasSchemaInHeaders |= record.headers().lastHeader(Part.KEY.header()) != null;
            if (key.isIn(record)) {
                homes.add(record.partition());
            }
        }
    }

    private Map<TopicPartition, Range> likelyRanges(List<KeySample.Spread> spreads) {
        Set<Integer> ofOtherHashes = new HashSet<>();
        for (byte[] spelling : spellings) {
            for (KeySample.Spread spread : spreads) {
                homes.add(spread.partitionOf(spelling));
                homes.add(spread.partitioner().partitionOf(spelling, partitionCount));
            }
            for (Partitioner other : Partitioner.values()) {
                ofOtherHashes.add(other.partitionOf(spelling, partitionCount));
            }
        }
        Map<TopicPartition, Range> ranges = new HashMap<>();
        logs.forEach((partition, log) -> {
            if (homes.contains(partition.partition())) {
                ranges.put(partition, log);
            } else if (ofOtherHashes.contains(partition.partition())) {
                ranges.put(partition, new Range(log.from() + log.size() / 2, log.end()));
            }
        });
        return ranges;
    }

    /** Ends each range at the key's first record, where the read that prints the records begins. */
    private void search(Scan scan, Map<TopicPartition, Range> ranges) {
        scan.read(ranges, record -> {
            if (!key.isIn(record)) {
                return Scan.Next.RECORD;
            }
            TopicPartition partition = new TopicPartition(topic, record.partition());
            found.put(partition, new Range(record.offset(), logs.get(partition).end()));
            return Scan.Next.PARTITION;
        });
    }

    /** Warns if no search has found the key. */
    void tellIfMissing() {
        if (found.isEmpty()) {
            key.doubt()
                    .ifPresentOrElse(
                            doubt -> printer.warnOfFlaw("the key was not found in " + topic + ", but " + doubt),
                            () -> printer.warn("none of the chosen records of " + topic + " has this key"));
        }
    }
}
