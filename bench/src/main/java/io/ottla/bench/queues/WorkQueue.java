package io.ottla.bench.queues;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A topic of one partition, and a share group of the same name that begins at its first record. */
final class WorkQueue implements AutoCloseable {
    private static final byte[] VALUE = new byte[100];

    private final String bootstrap;
    private final String name;
    private final KafkaProducer<byte[], byte[]> producer;
    private long added;

    WorkQueue(String bootstrap, String name, Map<String, String> topicSettings) {
        this.bootstrap = bootstrap;
        this.name = name;
        Map<String, Object> client = Map.of("bootstrap.servers", bootstrap);
        try (Admin admin = Admin.create(client)) {
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            var group = new ConfigResource(ConfigResource.Type.GROUP, name);
            await(admin.incrementalAlterConfigs(Map.of(group, List.of(earliest)))
                    .all());
            await(admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(topicSettings)))
                    .all());
        }
        producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
    }

    static void await(KafkaFuture<Void> answer) {
        answer.toCompletionStage().toCompletableFuture().join();
    }

    /** Returns the number of all records so far, once the broker has the new ones. */
    long add(int records) {
        for (int i = 0; i < records; i++) {
            var unused = producer.send(new ProducerRecord<>(name, VALUE));
        }
        producer.flush();
        added += records;
        return added;
    }

    /** A member of the group, which joins with its first poll. */
    KafkaShareConsumer<byte[], byte[]> member(Map<String, String> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        all.put("group.id", name);
        var member = new KafkaShareConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        member.subscribe(List.of(name));
        return member;
    }

    @Override
    public void close() {
        producer.close();
    }
}
