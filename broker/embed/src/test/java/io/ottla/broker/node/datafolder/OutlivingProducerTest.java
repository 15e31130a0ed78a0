package io.ottla.broker.node.datafolder;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A producer runs on while its broker gets another data folder. Its next record must not count as a duplicate. */
@Tag("full")
@Timeout(120)
class OutlivingProducerTest {
    @TempDir
    private Path folders;

    private int port;

    @Test
    void itsRecordIsStoredInAWipedBrokerWithTheSameClusterId() throws Exception {
        assertThat(offsetOfItsRecordAfterTwoOthers()).isEqualTo(2);
    }

    @Test
    void itsRecordIsStoredInABrokerThatGoesBackToACopyOfItsFolder() throws Exception {
        try (Ottla broker = start("first");
                KafkaProducer<String, String> earlier = producer(broker)) {
            send(earlier);
        }
        Folders.copy(folders.resolve("first"), folders.resolve("second"));

        assertThat(offsetOfItsRecordAfterTwoOthers()).isEqualTo(3);
    }

    private long offsetOfItsRecordAfterTwoOthers() throws Exception {
        try (Ottla first = start("first");
                KafkaProducer<String, String> outliving = producer(first)) {
            send(outliving);
            first.close();
            try (Ottla second = start("second");
                    KafkaProducer<String, String> other = producer(second)) {
                send(other);
                send(other);
                return send(outliving);
            }
        }
    }

    private Ottla start(String folder) {
        Ottla broker = Ottla.start(Settings.builder()
                .listen("localhost", port)
                .data(folders.resolve(folder))
                .newClusterId("MkU3OEVBNTcwNTJENDM2Qg")
                .build());
        port = broker.endpoints().getFirst().port();
        return broker;
    }

    private static KafkaProducer<String, String> producer(Ottla broker) {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static long send(KafkaProducer<String, String> producer) throws ExecutionException, InterruptedException {
        return producer.send(new ProducerRecord<>("orders", "v")).get().offset();
    }
}
