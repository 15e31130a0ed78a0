package io.ottla.compat.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One idempotent producer writes before a deletion, while the topic is gone, and after its restore. */
class DeletedTopicCases extends WithBucket {
    private static final String TOPIC = "orders";
    private static final int SAVED = 200;
    private static final int PATIENCE_MS = 600_000;

    /** @param unsaved the records between the point and the deletion, by which the producer's sequence is ahead */
    @ParameterizedTest
    @ValueSource(ints = {0, 50})
    void eachOtherRecordIsThereOnceAndInOrder(int unsaved) throws Exception {
        Target node = start(TargetKind.OTTLA, settings("node"));
        Clients.createTopic(node, TOPIC, 1, Map.of());
        Map<String, Object> patient =
                Map.of("batch.size", 200, "max.block.ms", PATIENCE_MS, "delivery.timeout.ms", PATIENCE_MS);
        try (var producer = Clients.producer(node, patient);
                Admin admin = Clients.admin(node)) {
            IntFunction<Future<RecordMetadata>> send =
                    number -> producer.send(new ProducerRecord<>(TOPIC, Integer.toString(number)));
            for (int number = 0; number < SAVED; number++) {
                send.apply(number).get();
            }
            backup(node, "create");
            for (int i = 0; i < unsaved; i++) {
                send.apply(-1).get();
            }
            Clients.get(admin.deleteTopics(List.of(TOPIC)).all());
            Await.until(() -> !Files.exists(node.dataFolder().resolve(TOPIC + "-0")));

            try (var writer = new SteadyWriter(SAVED, send)) {
                backup(node, "restore", "--topic", TOPIC);
                writer.awaitMore(50);
                List<String> expected = IntStream.range(0, writer.finish())
                        .mapToObj(number -> number + " at " + number)
                        .toList();

                assertThat(kcat(node, TOPIC, 0, "%s at %o")).isEqualTo(expected);
            }
            // Java's producer gets over a refused sequence by a new epoch, which can double the batches in flight.
            var log = new TopicPartition(TOPIC, 0);
            assertThat(Clients.get(admin.describeProducers(List.of(log)).partitionResult(log))
                            .activeProducers())
                    .extracting(known -> known.producerEpoch())
                    .containsExactly(0);
        }
    }
}
