package io.ottla.compat.scripts;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** Kafka's own client, in the version of the reference. */
record JavaPeer(Target target) implements Peer {

    @Override
    public String title() {
        return "kafka-clients";
    }

    @Override
    public String version() {
        return AppInfoParser.getVersion();
    }

    @Override
    public void writeBatch(String topic, String codec, List<TextRecord> records)
            throws ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of("compression.type", codec, "batch.size", 1_000_000, "linger.ms", 60_000);
        try (Producer<String, String> producer = Clients.producer(target, settings)) {
            List<Future<RecordMetadata>> acknowledgements = records.stream()
                    .map(record -> producer.send(new ProducerRecord<>(topic, record.key(), record.value())))
                    .toList();
            producer.flush();
            for (Future<RecordMetadata> acknowledgement : acknowledgements) {
                acknowledgement.get();
            }
        }
    }

    @Override
    public List<TextRecord> read(String topic, int count) {
        try (Consumer<String, String> consumer = Clients.consumer(target, Map.of("auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return Clients.poll(consumer, count).stream()
                    .map(record -> new TextRecord(record.offset(), record.key(), record.value()))
                    .toList();
        }
    }
}
