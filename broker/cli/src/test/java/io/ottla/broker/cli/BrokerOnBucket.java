package io.ottla.broker.cli;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A broker with an empty disk, whose bucket is a folder. */
final class BrokerOnBucket implements AutoCloseable {

    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    /** Each such record begins a segment. */
    private static final int VALUE_BYTES = 600_000;

    final Ottla broker;
    final Admin admin;
    final Bucket bucket;
    private final Path config;

    record Result(int exitCode, String out, String err) {}

    BrokerOnBucket(Path folder, UnaryOperator<Settings.Builder> change) throws IOException {
        Path root = Files.createDirectories(folder.resolve("bucket"));
        config = Files.writeString(folder.resolve("server.properties"), "rsm.config.storage.root=" + root);
        bucket = new Bucket(new FolderStore(new FileDisk(), root, new Random(1)), new RemoteKeys(""));
        broker = Ottla.start(change.apply(Settings.builder()
                        .temporaryData()
                        .set("listeners", "PLAINTEXT://127.0.0.1:0")
                        .set("rsm.config.storage.root", root.toString())
                        .set("remote.log.manager.task.interval.ms", "50")
                        .set("group.initial.rebalance.delay.ms", "0")
                        .set("offsets.topic.num.partitions", "2")
                        .set("share.coordinator.state.topic.num.partitions", "1")
                        .set("transaction.state.log.num.partitions", "1"))
                .build());
        admin = Admin.create(client(Map.of()));
    }

    private Map<String, Object> client(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", broker.bootstrapServers());
        all.put("retry.backoff.ms", 10);
        return all;
    }

    KafkaProducer<byte[], byte[]> producer(Map<String, Object> own) {
        return new KafkaProducer<>(client(own), new ByteArraySerializer(), new ByteArraySerializer());
    }

    static long send(KafkaProducer<byte[], byte[]> producer) throws Exception {
        return producer.send(new ProducerRecord<>(ORDERS.topic(), 0, 1_000_000L, null, new byte[VALUE_BYTES]))
                .get()
                .offset();
    }

    KafkaConsumer<byte[], byte[]> consumer(String group) {
        Map<String, Object> own = Map.of(
                "group.id",
                group,
                "enable.auto.commit",
                false,
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                10);
        return new KafkaConsumer<>(client(own), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    void commit(String group, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(offset, "note")))
                .all()
                .get();
    }

    OffsetAndMetadata committed(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(ORDERS);
    }

    List<String> ownConfigs(String topic) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .map(entry -> entry.name() + "=" + entry.value())
                .toList();
    }

    List<RemoteSegment> segments() throws IOException {
        var ids = bucket.topics();
        return ids.isEmpty()
                ? List.of()
                : bucket.list(new RemotePartition(ORDERS.topic(), ids.firstKey(), 0), RemoteCatalog.EMPTY)
                        .catalog()
                        .segments();
    }

    Result restore(String... options) throws InterruptedException {
        return restoreUntil(line -> false, options);
    }

    /** @throws CancellationException at the first line of output that {@code interrupts} */
    Result restoreUntil(Predicate<String> interrupts, String... options) throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var watched = new PrintStream(out, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                if (interrupts.test(line)) {
                    throw new CancellationException(line);
                }
                super.println(line);
            }
        };
        var args = Stream.concat(
                Stream.of("restore", "--bootstrap-server", broker.bootstrapServers(), "--config", config.toString()),
                Stream.of(options));
        int exitCode = new RestoreProgram(Map.of(), watched, new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(args.toArray(String[]::new));
        return new Result(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        admin.close();
        broker.close();
    }
}
