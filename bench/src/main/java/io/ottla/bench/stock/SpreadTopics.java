package io.ottla.bench.stock;

import io.ottla.bench.load.BrokerClient;
import io.ottla.testkit.Await;
import io.ottla.wire.io.Uuid;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Makes topics with three replicas, placed alike on Kafka and Ottla. The nodes lead in turn, and each follows all others. */
public final class SpreadTopics implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Admin admin;
    private final int nodes;

    /** @param nodes their ids count from 1 */
    public SpreadTopics(Map<String, Object> connection, int nodes) {
        this.admin = Admin.create(connection);
        this.nodes = nodes;
    }

    /** Waits for all nodes, creates a topic, and waits until its leaders answer. */
    public BrokerClient.Topic create(String name, int partitions) {
        return create(name, partitions, Map.of());
    }

    BrokerClient.Topic create(String name, int partitions, Map<String, String> settings) {
        Await.until(
                PATIENCE,
                () -> "all brokers to join",
                () -> future(admin.describeCluster().nodes()).join().size() == nodes);
        Map<Integer, List<Integer>> places = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(partition -> partition, this::replicas));
        var id = future(admin.createTopics(List.of(new NewTopic(name, places).configs(settings)))
                        .topicId(name))
                .join();
        awaitLeaders(admin, name, partitions);
        return new BrokerClient.Topic(
                name, new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()), partitions);
    }

    private List<Integer> replicas(int partition) {
        int lap = partition / nodes;
        return IntStream.of(0, 1 + lap % (nodes - 1), 1 + (lap + 1) % (nodes - 1))
                .mapToObj(distance -> 1 + (partition + distance) % nodes)
                .toList();
    }

    static void awaitLeaders(Admin admin, String topic, int partitions) {
        Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(
                        partition -> new TopicPartition(topic, partition), partition -> OffsetSpec.latest()));
        Await.until(
                PATIENCE,
                () -> "all partitions to have leaders",
                () -> future(admin.listOffsets(ends).all())
                        .handle((offsets, failure) -> failure == null)
                        .join());
    }

    void configure(String name, String key, String value) {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        future(admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all())
                .join();
    }

    public void delete(String name) {
        future(admin.deleteTopics(List.of(name)).all()).join();
    }

    private static <T> CompletableFuture<T> future(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture();
    }

    @Override
    public void close() {
        admin.close();
    }
}
