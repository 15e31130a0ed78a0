package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.admin.ListStreamsGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/** Copies records exactly once with Kafka Streams, in a streams group. The library hides its transactions. */
final class StreamsCopier implements Follower {
    private static final String GROUP = "streams";

    private final Stage stage;
    private final Topic copies;
    private final LongAdder processed;
    private final LongAdder rebalances;

    StreamsCopier(Stage stage) {
        this.stage = stage;
        copies = stage.copyOf(Topic.PLAIN, "streamed");
        processed = stage.counter("records processed by Kafka Streams");
        rebalances = stage.counter("rebalances, as the members of streams groups saw them");
    }

    @Override
    public void live(Life life) throws InterruptedException {
        KafkaStreams streams = new KafkaStreams(topology(life), new StreamsConfig(settings(life)));
        CompletableFuture<Void> failure = new CompletableFuture<>();
        try {
            streams.setUncaughtExceptionHandler(cause -> {
                failure.completeExceptionally(cause);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.setStateListener((now, before) -> rebalances.add(now == KafkaStreams.State.RUNNING ? 1 : 0));
            streams.start();
            while (life.goesOnAfter(500)) {
                failure.getNow(null);
            }
        } finally {
            streams.close(Duration.ofSeconds(30));
        }
    }

    private Map<String, Object> settings(Life life) {
        return stage.settings(Map.of(
                "application.id",
                GROUP,
                "client.id",
                life.client(),
                "group.protocol",
                "streams",
                "processing.guarantee",
                "exactly_once_v2",
                "commit.interval.ms",
                2_000,
                "poll.ms",
                500,
                "consumer.fetch.min.bytes",
                100_000,
                "producer.max.block.ms",
                20_000,
                "state.dir",
                stage.folder().resolve("streams").resolve(life.application()).toString()));
    }

    @SuppressWarnings("removal") // The only abstract method of StreamPartitioner is deprecated.
    private Topology topology(Life life) {
        return new Topology()
                .addSource("source", new LongDeserializer(), new ByteArrayDeserializer(), Topic.PLAIN.name())
                .addProcessor("copy", () -> new Copy(life), "source")
                .addSink(
                        "sink",
                        copies.name(),
                        new LongSerializer(),
                        new ByteArraySerializer(),
                        (topic, partition, value, count) -> Optional.of(Set.of(partition.intValue())),
                        "copy");
    }

    /** Makes the copy of a record. Its key is its partition. */
    private final class Copy extends ContextualProcessor<Long, byte[], Long, byte[]> {
        private final Life life;

        Copy(Life life) {
            this.life = life;
        }

        @Override
        public void process(Record<Long, byte[]> record) {
            int partition = context().recordMetadata().orElseThrow().partition();
            String log = copies.partitions().get(partition).toString();
            long source = Payloads.id(record.headers(), record.key(), record.value());
            long id = stage.nextId();
            stage.note(new Sent(life.client(), id, log, Event.NONE, false, Event.NONE, source));
            context()
                    .forward(new Record<>(
                            (long) partition, Payloads.value(id), System.currentTimeMillis(), Payloads.headers(id)));
            processed.increment();
            life.progressed();
        }
    }

    @Override
    public List<Topic> sources() {
        return List.of(Topic.PLAIN);
    }

    @Override
    public Map<TopicPartition, Long> offsets() throws ExecutionException, InterruptedException {
        return Follower.numbers(
                stage.admin()
                        .listStreamsGroupOffsets(Map.of(GROUP, new ListStreamsGroupOffsetsSpec()))
                        .partitionsToOffsetAndMetadata(GROUP)
                        .get(),
                OffsetAndMetadata::offset);
    }
}
