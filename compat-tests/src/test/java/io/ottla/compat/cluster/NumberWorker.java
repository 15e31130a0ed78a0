package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.serialization.LongDeserializer;

/** Accepts the numbers as a member of a share group. A number may come again only until its acceptance is confirmed. */
final class NumberWorker extends NumberReader {
    private final List<BitSet> delivered =
            Stream.generate(BitSet::new).limit(PARTITIONS).toList();
    private final List<BitSet> confirmed =
            Stream.generate(BitSet::new).limit(PARTITIONS).toList();
    private final List<String> doubled = new ArrayList<>();

    NumberWorker(String group, Map<String, Object> connection) {
        super(group, connection);
    }

    @Override
    void run(CompletableFuture<Void> ending) {
        try (ShareConsumer<Long, Long> consumer = new KafkaShareConsumer<>(
                settings(Map.of("group.id", group, "max.poll.records", 2_000)),
                new LongDeserializer(),
                new LongDeserializer())) {
            consumer.setAcknowledgementCommitCallback((offsets, failure) -> {
                // Locks end with their leader, so acknowledgements fail at each restart.
                if (failure == null) {
                    offsets.forEach((partition, accepted) -> accepted.forEach(
                            offset -> confirmed.get(partition.partition()).set(offset.intValue())));
                }
            });
            consumer.subscribe(List.of(TOPIC));
            while (!ending.isDone()) {
                consumer.poll(POLL)
                        .forEach(record ->
                                note(record.partition(), record.value().intValue()));
            }
        }
    }

    private void note(int partition, int number) {
        if (confirmed.get(partition).get(number)) {
            doubled.add(number + " of partition " + partition);
        }
        delivered.get(partition).set(number);
        reach(partition, delivered.get(partition).nextClearBit(0));
    }

    @Override
    void check(Map<Integer, List<Long>> written) {
        assertThat(doubled).as("delivered after their acceptance").isEmpty();
        assertThat(confirmed).noneMatch(BitSet::isEmpty);
        written.forEach((partition, numbers) ->
                assertThat(delivered.get(partition).cardinality()).isEqualTo(numbers.size()));
    }
}
