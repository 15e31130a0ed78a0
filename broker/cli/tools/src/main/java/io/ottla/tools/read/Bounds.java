package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.TopicPartitions;
import io.ottla.tools.scan.Range;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Turns a selection into a range of offsets for each partition, from the logs as they are now. */
final class Bounds {
    /** Most transactions end within this time. */
    private static final Duration TRANSACTIONS_WAIT_MAX = Duration.ofSeconds(2);

    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Consumer<byte[], byte[]> consumer;
    private final Selection selection;
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final Map<TopicPartition, Range> logs = new LinkedHashMap<>();
    private final Map<TopicPartition, Long> uncommittedEnds;

    /**
     * @param highWatermarks returns the ends of partitions with their open transactions, where the consumer omits those.
     *     It is called before any other offset is asked for
     */
    Bounds(
            Consumer<byte[], byte[]> consumer,
            Selection selection,
            Function<List<TopicPartition>, Map<TopicPartition, Long>> highWatermarks) {
        this.consumer = consumer;
        this.selection = selection;
        List<TopicPartition> partitions = new ArrayList<>();
        for (String topic : selection.topics()) {
            int count = TopicPartitions.count(consumer, topic);
            if (count == 0) {
                throw new FailedException(TopicPartitions.missing(topic));
            }
            if (selection.partitions().stream().anyMatch(range -> range.end() > count)) {
                throw new FailedException(
                        topic + " has only " + (count == 1 ? "the partition 0" : "the partitions 0 to " + (count - 1)));
            }
            partitionCounts.put(topic, count);
            partitions.addAll(selection.partitionsOf(topic, count));
        }
        consumer.assign(partitions);
        try {
            // In this order, a record that arrives between the two requests does not look like an open transaction.
            uncommittedEnds = highWatermarks.apply(partitions);
            Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            partitions.forEach(partition -> logs.put(partition, new Range(starts.get(partition), ends.get(partition))));
        } catch (TimeoutException silence) {
            throw new FailedException(
                    "not all partitions have told their offsets in time. A partition may lack a leader,"
                            + " or its broker advertises an address that this machine cannot reach; 'ottla status' may tell");
        }
    }

    /** Moves the ends past the transactions that were open at the start, since committed records may lie behind those. */
    void awaitTransactions() {
        long endNanos = System.nanoTime() + TRANSACTIONS_WAIT_MAX.toNanos();
        while (!heldBack().isEmpty() && System.nanoTime() - endNanos < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            consumer.endOffsets(heldBack().keySet())
                    .forEach((partition, end) ->
                            logs.computeIfPresent(partition, (_, log) -> new Range(log.from(), end)));
        }
    }

    private Map<TopicPartition, Range> heldBack() {
        Map<TopicPartition, Range> hidden = new LinkedHashMap<>(logs);
        hidden.replaceAll((partition, log) ->
                new Range(log.end(), uncommittedEnds.getOrDefault(partition, 0L)).within(selection.offsets()));
        hidden.values().removeIf(Range::isEmpty);
        return hidden;
    }

    /** Empty unless an open transaction ends a range early. */
    Optional<String> remarkOnTransactions() {
        Map<TopicPartition, Range> hidden = heldBack();
        return hidden.entrySet().stream().findFirst().map(first -> {
            Range offsets = first.getValue();
            return "an open transaction holds back the offsets " + offsets.from() + " to " + (offsets.end() - 1)
                    + " of " + first.getKey()
                    + (hidden.size() > 1 ? ", and the ends of " + (hidden.size() - 1) + " more partitions" : "")
                    + "; --uncommitted prints those records too, and --stop-early accepts this end";
        });
    }

    /** Empty unless a partition has deleted the first chosen offset. The offset 0 stands for any beginning. */
    Optional<String> remarkOnDeleted() {
        long from = selection.offsets().from();
        return logs.entrySet().stream()
                .filter(log -> from > 0 && from < log.getValue().from())
                .findFirst()
                .map(log -> "there is no offset " + from + " any more; " + log.getKey() + " begins at "
                        + log.getValue().from());
    }

    Map<String, Integer> partitionCounts() {
        return partitionCounts;
    }

    /** For each partition, all offsets after its present end. */
    Map<TopicPartition, Range> beyondEnds() {
        Map<TopicPartition, Range> ranges = new HashMap<>();
        logs.forEach((partition, log) -> ranges.put(partition, new Range(log.end(), Long.MAX_VALUE)));
        return ranges;
    }

    /** For each partition, the offsets from its end at the start of the read on. None if the selection has an end. */
    Tail tail() {
        Map<TopicPartition, Long> ends = new HashMap<>();
        if (!selection.hasEnd()) {
            logs.forEach((partition, log) -> ends.put(partition, log.end()));
        }
        return new Tail(consumer, ends);
    }

    /** Tells why the chosen offsets select less than the user may expect; empty if they are all there. */
    Optional<String> remarkOnOffsets() {
        long from = selection.offsets().from();
        if (from < 0 || logs.values().stream().anyMatch(log -> log.contains(from))) {
            return Optional.empty();
        }
        var first = logs.entrySet().iterator().next();
        Range log = first.getValue();
        return Optional.of("there is no offset " + from + "; " + first.getKey()
                + (log.isEmpty() ? " is empty" : " has the offsets " + log.from() + " to " + (log.end() - 1)));
    }

    /** Timestamps need not rise, so a record of the chosen times may lie anywhere after the first one. */
    Map<TopicPartition, Range> ranges() {
        Map<TopicPartition, Range> ranges = new LinkedHashMap<>(logs);
        ranges.replaceAll((partition, log) -> log.within(selection.offsets()));
        if (selection.times().from() > 0) {
            Map<TopicPartition, Long> firsts =
                    firstOffsetsAt(logs.keySet(), selection.times().from());
            ranges.replaceAll((partition, range) -> range.within(new Range(firsts.get(partition), Long.MAX_VALUE)));
        }
        if (selection.times().hasEnd() && selection.stopsEarly()) {
            Map<TopicPartition, Long> ends =
                    firstOffsetsAt(logs.keySet(), selection.times().end());
            ranges.replaceAll((partition, range) -> range.within(new Range(0, ends.get(partition))));
        }
        return ranges;
    }

    /** Returns the offset of each partition's first record from this time on, or else the partition's end. */
    Map<TopicPartition, Long> firstOffsetsAt(Collection<TopicPartition> partitions, long timestampMs) {
        Map<TopicPartition, Long> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, timestampMs));
        Map<TopicPartition, OffsetAndTimestamp> found = consumer.offsetsForTimes(asked);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        partitions.forEach(partition -> offsets.put(
                partition,
                found.get(partition) == null
                        ? logs.get(partition).end()
                        : found.get(partition).offset()));
        return offsets;
    }
}
