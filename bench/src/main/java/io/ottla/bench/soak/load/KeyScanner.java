package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event.Scanned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads the compacted topic from its start, again and again. A scan counts only if it is quick and has one leader.
 * Otherwise it might rightly get a key, and miss its tombstone.
 */
final class KeyScanner implements Workload {
    private static final Duration AT_MOST = Duration.ofSeconds(8);

    private final Stage stage;
    private final LongAdder scans;
    private final LongAdder removed;
    private final Map<TopicPartition, Set<Long>> lastTombstones = new HashMap<>();

    KeyScanner(Stage stage) {
        this.stage = stage;
        stage.lasting(Topic.COMPACTED);
        scans = stage.counter("scans of compacted logs");
        removed = stage.counter("tombstones that compaction removed");
    }

    @Override
    public void live(Life life) throws InterruptedException, ExecutionException {
        try (Receiver receiver = new Receiver(stage, life.client(), Map.of())) {
            while (life.goesOnAfter(2_000)) {
                if (scan(receiver.consumer(), life.pick(Topic.COMPACTED.partitions()))) {
                    life.progressed();
                }
            }
        }
    }

    private boolean scan(Consumer<Long, byte[]> consumer, TopicPartition log)
            throws InterruptedException, ExecutionException {
        long endNanos = System.nanoTime() + AT_MOST.toNanos();
        ListOffsetsResultInfo end = end(log);
        // Drops all that an earlier scan has fetched.
        consumer.unsubscribe();
        consumer.assign(List.of(log));
        consumer.seekToBeginning(List.of(log));
        List<ConsumerRecord<Long, byte[]>> records = new ArrayList<>();
        while (consumer.position(log) < end.offset() && System.nanoTime() - endNanos < 0) {
            records.addAll(consumer.poll(Receiver.POLL).records(log));
        }
        if (System.nanoTime() - endNanos >= 0 || !end(log).leaderEpoch().equals(end.leaderEpoch())) {
            return false;
        }
        stage.note(new Scanned(log.toString(), end.offset(), Payloads.offsets(records), Payloads.ids(records)));
        Set<Long> tombstones = records.stream()
                .filter(record -> record.value() == null)
                .map(ConsumerRecord::offset)
                .collect(Collectors.toSet());
        Set<Long> before = Objects.requireNonNullElse(lastTombstones.put(log, tombstones), Set.of());
        removed.add(
                before.stream().filter(offset -> !tombstones.contains(offset)).count());
        scans.increment();
        return true;
    }

    private ListOffsetsResultInfo end(TopicPartition log) throws InterruptedException, ExecutionException {
        return stage.admin()
                .listOffsets(Map.of(log, OffsetSpec.latest()), new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .partitionResult(log)
                .get();
    }
}
