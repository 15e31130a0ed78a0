package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SmallCluster.get;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.CommandOutput;
import io.ottla.testkit.Await;
import io.ottla.testkit.StoredFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Makes the sample of {@link StoredSitesTest}: two single nodes. The one in the folder {@code own} has:
 *
 * <ul>
 *   <li>{@code orders}, a mirror of the node in {@code source}. It lacks the last record, and a group's last commit
 *   <li>{@code jobs}, a queue with order by key. Of its jobs, b1 and c1 are accepted, and a1 is released
 * </ul>
 *
 * <p>To make the sample of a release, run this class with that release's jars in place of Ottla's main classes. Its
 * argument is the path of the archive.
 */
final class SitesSample {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private static final String READERS = "readers";
    private static final String JOBS = "jobs";
    private static final String WORKERS = "workers";

    private SitesSample() {}

    static Ottla startSource(Path folder) {
        return Ottla.start(SmallCluster.settings(folder.resolve("source")).build());
    }

    static Ottla startOwn(Path folder, Ottla source) {
        return Ottla.start(SmallCluster.settings(folder.resolve("own"))
                .set("ottla.mirror.old.bootstrap.servers", source.bootstrapServers())
                .set("group.share.heartbeat.interval.ms", "100")
                .set("group.share.min.heartbeat.interval.ms", "100")
                .build());
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("sample");
        try (Ottla source = startSource(folder)) {
            try (Ottla own = startOwn(folder, source)) {
                fillQueue(own);
                beginMirror(source, own);
            }
            send(source, ORDERS.topic(), "key", "not yet copied");
            commit(source, 3);
        }
        StoredFolders.pack(folder, Path.of(arguments[0]));
        Folders.delete(folder);
    }

    private static void fillQueue(Ottla own) throws Exception {
        create(own, JOBS);
        try (Admin admin = admin(own)) {
            TieredSample.set(
                    admin,
                    new ConfigResource(ConfigResource.Type.GROUP, WORKERS),
                    Map.of("share.auto.offset.reset", "earliest", "ottla.share.order", "key"));
        }
        for (String job : List.of("a1", "a2", "b1", "b2", "c1")) {
            send(own, JOBS, job.substring(0, 1), job);
        }
        work(own, 3, job -> !job.equals("a1"));
    }

    private static void beginMirror(Ottla source, Ottla own) throws Exception {
        create(source, ORDERS.topic());
        try (Producer<String, String> producer =
                SmallCluster.producer(source.bootstrapServers(), Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            producer.beginTransaction();
            write(producer, ORDERS.topic(), "key", SmallCluster.ABORTED);
            producer.abortTransaction();
            producer.beginTransaction();
            write(producer, ORDERS.topic(), "key", "copied");
            producer.commitTransaction();
        }
        commit(source, 2);
        mirror(own, "start", "old", "--topics", "orders.*");
        Await.until(() -> committed(own) == 2);
        Await.until(() -> mirror(own, "status", "--json").contains("\"endOffset\":4"));
    }

    static String mirror(Ottla own, String... words) {
        return CommandOutput.of(Stream.of(
                        Stream.of("mirror"), Stream.of(words), Stream.of("--bootstrap-server", own.bootstrapServers()))
                .flatMap(part -> part)
                .toArray(String[]::new));
    }

    /** Takes this many jobs. Returns those of each poll, with their delivery counts. */
    static List<List<String>> work(Ottla own, int count, Predicate<String> isAccepted) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                own.bootstrapServers(),
                "group.id",
                WORKERS,
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                20);
        List<List<String>> polls = new ArrayList<>();
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(JOBS));
            while (polls.stream().mapToInt(List::size).sum() < count) {
                List<String> taken = new ArrayList<>();
                for (var job : worker.poll(Duration.ofMillis(100))) {
                    taken.add(job.value() + " x" + job.deliveryCount().orElseThrow());
                    worker.acknowledge(
                            job, isAccepted.test(job.value()) ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                }
                worker.commitSync();
                polls.add(taken);
            }
        }
        polls.removeIf(List::isEmpty);
        return polls;
    }

    private static void create(Ottla node, String topic) {
        try (Admin admin = admin(node)) {
            get(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(Map.of("retention.ms", "-1"))))
                    .all());
        }
    }

    static void send(Ottla node, String topic, String key, String value) throws Exception {
        try (Producer<String, String> producer = SmallCluster.producer(node.bootstrapServers(), Map.of())) {
            write(producer, topic, key, value);
        }
    }

    private static void write(Producer<String, String> producer, String topic, String key, String value)
            throws Exception {
        producer.send(new ProducerRecord<>(topic, 0, SmallCluster.FIRST_RECORD_MS, key, value))
                .get();
    }

    private static void commit(Ottla node, long offset) {
        try (Admin admin = admin(node)) {
            get(admin.alterConsumerGroupOffsets(READERS, Map.of(ORDERS, new OffsetAndMetadata(offset)))
                    .all());
        }
    }

    /** The offset of {@link #READERS}, or -1. */
    static long committed(Ottla node) {
        try (Admin admin = admin(node)) {
            var offset = get(admin.listConsumerGroupOffsets(READERS).partitionsToOffsetAndMetadata())
                    .get(ORDERS);
            return offset == null ? -1 : offset.offset();
        }
    }

    private static Admin admin(Ottla node) {
        return Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()));
    }
}
