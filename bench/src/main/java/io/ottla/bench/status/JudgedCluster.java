package io.ottla.bench.status;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Three nodes of Ottla, with the topics and groups that {@code ottla status} has to judge. Closing it deletes their folders. */
final class JudgedCluster implements AutoCloseable {
    static final int PARTITIONS_OF_TOPIC = 50;
    static final short NODES = 3;

    private static final int TOPICS_OF_REQUEST = 100;
    private static final int PATIENCE_MS = 300_000;

    private final Path folder;
    private final ProcessCluster cluster;
    private int topics;

    JudgedCluster(Path folder, NodeSecurity security) {
        this.folder = folder;
        cluster = ProcessCluster.in(folder)
                .size(NODES)
                .security(security)
                .set("min.insync.replicas", "2")
                .set("offsets.topic.num.partitions", "50")
                .set("offsets.topic.replication.factor", Short.toString(NODES))
                .create();
    }

    void start() {
        cluster.format();
        cluster.start();
    }

    /** Adds topics up to this number. Each gets a group with an offset in each of its partitions. */
    void growTo(int count, short replicas) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            while (topics < count) {
                List<String> names = IntStream.range(topics, Math.min(count, topics + TOPICS_OF_REQUEST))
                        .mapToObj(index -> "topic-" + index)
                        .toList();
                var created = names.stream().map(name -> new NewTopic(name, PARTITIONS_OF_TOPIC, replicas));
                admin.createTopics(created.toList()).all().get();
                Await.until(
                        Duration.ofMillis(PATIENCE_MS),
                        () -> "coordinators that know the topics",
                        () -> areCommitted(admin, names));
                topics += names.size();
            }
        }
    }

    private static boolean areCommitted(Admin admin, List<String> names) {
        var commits = names.stream().map(name -> commit(admin, name)).toArray(KafkaFuture<?>[]::new);
        return KafkaFuture.allOf(commits)
                .toCompletionStage()
                .handle((done, failure) -> failure == null)
                .toCompletableFuture()
                .join();
    }

    private static KafkaFuture<Void> commit(Admin admin, String topic) {
        Map<TopicPartition, OffsetAndMetadata> offsets = IntStream.range(0, PARTITIONS_OF_TOPIC)
                .boxed()
                .collect(Collectors.toMap(index -> new TopicPartition(topic, index), any -> new OffsetAndMetadata(0)));
        return admin.alterConsumerGroupOffsets("readers-of-" + topic, offsets).all();
    }

    int topics() {
        return topics;
    }

    int activeController() {
        return cluster.idOfActiveController();
    }

    Target node(int id) {
        return cluster.node(id);
    }

    /** The options by which a command connects, and tries the node with this id first. */
    List<String> options(int firstId) throws IOException {
        List<String> login = cluster.security().ofClients().entrySet().stream()
                .map(Object::toString)
                .toList();
        Path file = Files.write(folder.resolve("client.properties"), login);
        return List.of("--bootstrap-server", servers(firstId), "--command-config", file.toString());
    }

    private String servers(int firstId) {
        return IntStream.range(0, NODES)
                .mapToObj(index -> node((firstId - 1 + index) % NODES + 1).bootstrap())
                .collect(Collectors.joining(","));
    }

    private Admin admin() {
        Map<String, Object> settings = new HashMap<>(cluster.connection());
        settings.put("default.api.timeout.ms", PATIENCE_MS);
        return Admin.create(settings);
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        TemporaryFolders.delete(List.of(folder));
    }
}
