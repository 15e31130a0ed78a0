package io.ottla.compat.cluster;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Copies the numbers in transactions to the topic with its group's name. Aborts every fifth transaction. */
final class NumberCopier extends NumberReader {
    private final String protocol;

    /** @param protocol {@code classic} or {@code consumer} */
    NumberCopier(String group, Map<String, Object> connection, String protocol) {
        super(group, connection);
        this.protocol = protocol;
    }

    @Override
    void run(CompletableFuture<Void> ending) {
        Map<String, Object> reading = settings(Map.of(
                "group.id",
                group,
                "group.protocol",
                protocol,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false,
                "max.poll.records",
                100_000,
                "fetch.min.bytes",
                100_000));
        try (Consumer<Long, Long> consumer =
                        new KafkaConsumer<>(reading, new LongDeserializer(), new LongDeserializer());
                Producer<Long, Long> producer = new KafkaProducer<>(
                        settings(Map.of("transactional.id", group)), new LongSerializer(), new LongSerializer())) {
            producer.initTransactions();
            consumer.subscribe(List.of(TOPIC));
            int transactions = 0;
            while (!ending.isDone()) {
                ConsumerRecords<Long, Long> records = consumer.poll(POLL);
                if (records.isEmpty()) {
                    continue;
                }
                producer.beginTransaction();
                records.forEach(record ->
                        producer.send(new ProducerRecord<>(group, record.partition(), record.key(), record.value())));
                producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                if (++transactions % 5 == 0) {
                    producer.flush();
                    producer.abortTransaction();
                    rewind(consumer);
                } else {
                    producer.commitTransaction();
                    records.forEach(record -> reach(record.partition(), record.value() + 1));
                }
            }
        }
    }

    /** Goes back to the group's offsets. A wrong offset thus loses or doubles records of the copy. */
    private static void rewind(Consumer<Long, Long> consumer) {
        consumer.committed(consumer.assignment())
                .forEach((partition, offset) -> consumer.seek(partition, offset == null ? 0 : offset.offset()));
    }

    @Override
    void check(Map<Integer, List<Long>> written) {
        new NumberedLog(connection, group, PARTITIONS).checkCommitted(written);
    }
}
