package io.ottla.bench.mirror;

import io.ottla.bench.load.Payload;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A Kafka with a topic full of records, which each turn copies from its start. */
final class Backlog implements AutoCloseable {
    static final String TOPIC = "backlog";
    static final int RECORDS = Integer.getInteger("backlog.records", 1_500_000);
    static final int RECORD_BYTES = 1_000;

    private static final int PARTITIONS = 6;

    final Target broker;

    Backlog(Path folder) throws ExecutionException, InterruptedException {
        broker = TargetKind.REFERENCE.create(TargetSettings.in(folder).with(ReferenceJvm.STOCK));
        broker.start();
        createAt(broker);
        write(broker, RECORDS);
    }

    static void createAt(Target broker) throws ExecutionException, InterruptedException {
        try (Admin admin = admin(broker)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
    }

    static void write(Target broker, int records) {
        List<byte[]> values = Payload.values(1_000, RECORD_BYTES);
        try (var producer = producer(broker)) {
            for (int i = 0; i < records; i++) {
                var unused =
                        producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, values.get(i % values.size())));
            }
        }
    }

    static Admin admin(Target broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    /** A producer with the defaults of Kafka's client, and so with batches of 16 KiB. */
    static KafkaProducer<byte[], byte[]> producer(Target broker) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap()), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** The number of records that a broker has in the topics whose names begin with {@link #TOPIC}. */
    static long recordsAt(Admin admin) throws InterruptedException {
        try {
            List<String> names = admin.listTopics().names().get().stream()
                    .filter(name -> name.startsWith(TOPIC))
                    .toList();
            Map<TopicPartition, OffsetSpec> ends = admin.describeTopics(names).allTopicNames().get().values().stream()
                    .flatMap(topic ->
                            topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.partition())))
                    .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
            return admin.listOffsets(ends).all().get().values().stream()
                    .mapToLong(end -> end.offset())
                    .sum();
        } catch (ExecutionException notCreatedYet) {
            return 0;
        }
    }

    @Override
    public void close() {
        broker.close();
    }
}
