package io.ottla.compat.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/** Copies the numbers exactly once to the topic with its group's name, as a member of a streams group. */
final class NumberStream extends NumberReader {
    private final Path stateFolder;

    NumberStream(String group, Map<String, Object> connection, Path stateFolder) {
        super(group, connection);
        this.stateFolder = stateFolder;
    }

    @Override
    @SuppressWarnings("removal") // The only abstract method of StreamPartitioner is deprecated.
    void run(CompletableFuture<Void> ending) {
        Topology topology = new Topology()
                .addSource("numbers", new LongDeserializer(), new LongDeserializer(), TOPIC)
                .addProcessor("keys", PartitionAsKey::new, "numbers")
                .addSink(
                        "copy",
                        group,
                        new LongSerializer(),
                        new LongSerializer(),
                        (topic, key, value, count) -> Optional.of(Set.of(key.intValue())),
                        "keys");
        StreamsConfig config = new StreamsConfig(settings(Map.of(
                "application.id",
                group,
                "group.protocol",
                "streams",
                "processing.guarantee",
                "exactly_once_v2",
                "commit.interval.ms",
                500,
                "transaction.timeout.ms",
                60_000,
                "state.dir",
                stateFolder.toString())));
        try (KafkaStreams streams = new KafkaStreams(topology, config)) {
            streams.setUncaughtExceptionHandler(failure -> {
                ending.completeExceptionally(failure);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            ending.join();
        }
    }

    @Override
    void check(Map<Integer, List<Long>> written) {
        new NumberedLog(connection, group, PARTITIONS).checkCommitted(written);
    }

    private final class PartitionAsKey extends ContextualProcessor<Long, Long, Long, Long> {
        @Override
        public void process(Record<Long, Long> record) {
            int partition = context().recordMetadata().orElseThrow().partition();
            context().forward(record.withKey((long) partition));
            reach(partition, record.value() + 1);
        }
    }
}
