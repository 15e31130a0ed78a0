package io.ottla.bench.zones;

import io.ottla.compat.accidents.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;

/** The topics of a run, and the cluster's metadata, as Kafka's admin client sees them. */
final class Topics implements AutoCloseable {
    static final short REPLICAS = 3;
    static final String PREFIX = "orders-";
    static final Patience PATIENCE = new Patience(Duration.ofMinutes(10));

    private static final int PARTITIONS_OF_TOPIC = 50;
    private static final int SAMPLED_TOPICS = 10;

    /** A controller writes at most 10,000 records for one request. */
    private static final int TOPICS_OF_REQUEST = 100;

    /** A look at all partitions takes CPU time from the brokers. */
    private static final Duration LOOK_PAUSE = Duration.ofSeconds(1);

    private final Admin admin;
    private final List<NewTopic> topics = new ArrayList<>();
    private final List<Uuid> ids = new ArrayList<>();

    Topics(Map<String, Object> connection, int partitions) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("default.api.timeout.ms", (int) PATIENCE.limit().toMillis());
        settings.put("request.timeout.ms", (int) PATIENCE.limit().toMillis());
        admin = Admin.create(settings);
        for (int left = partitions; left > 0; left -= PARTITIONS_OF_TOPIC) {
            topics.add(new NewTopic(PREFIX + topics.size(), Math.min(left, PARTITIONS_OF_TOPIC), REPLICAS));
        }
    }

    List<TopicPartition> partitions() {
        return topics.stream()
                .flatMap(topic ->
                        IntStream.range(0, topic.numPartitions()).mapToObj(i -> new TopicPartition(topic.name(), i)))
                .toList();
    }

    /** The partitions of a few topics, spread over all. */
    List<TopicPartition> sampled() {
        return partitions().stream().filter(this::isSampled).toList();
    }

    List<TopicPartition> unsampled() {
        return partitions().stream().filter(partition -> !isSampled(partition)).toList();
    }

    private boolean isSampled(TopicPartition partition) {
        int number = Integer.parseInt(partition.topic().substring(PREFIX.length()));
        return number % Math.ceilDiv(topics.size(), SAMPLED_TOPICS) == 0;
    }

    void awaitBrokers(int count) throws InterruptedException {
        PATIENCE.await(
                count + " brokers", () -> admin.describeCluster().nodes().get().size() == count);
    }

    void create() throws ExecutionException, InterruptedException {
        for (List<NewTopic> some : inRequests(topics, TOPICS_OF_REQUEST)) {
            var created = admin.createTopics(some);
            for (NewTopic topic : some) {
                ids.add(created.topicId(topic.name()).get());
            }
        }
    }

    void delete() throws ExecutionException, InterruptedException {
        for (List<Uuid> some : inRequests(ids, TOPICS_OF_REQUEST)) {
            admin.deleteTopics(TopicCollection.ofTopicIds(some)).all().get();
        }
    }

    private static <T> List<List<T>> inRequests(List<T> all, int size) {
        return IntStream.iterate(0, first -> first < all.size(), first -> first + size)
                .mapToObj(first -> all.subList(first, Math.min(all.size(), first + size)))
                .toList();
    }

    /** The number of partitions that are not as wanted. */
    long countOthers(Predicate<TopicPartitionInfo> isWanted) throws ExecutionException, InterruptedException {
        return admin.describeTopics(TopicCollection.ofTopicIds(ids)).allTopicIds().get().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(isWanted.negate())
                .count();
    }

    void awaitAll(String what, Predicate<TopicPartitionInfo> isWanted) throws InterruptedException {
        await(what, () -> countOthers(isWanted) == 0);
    }

    /** Waits for a condition that is costly to check. */
    static void await(String what, Patience.Attempt look) throws InterruptedException {
        PATIENCE.await(what, () -> {
            if (look.succeeds()) {
                return true;
            }
            Thread.sleep(LOOK_PAUSE);
            return false;
        });
    }

    void awaitInSync() throws InterruptedException {
        awaitAll("all replicas to be in sync", one -> one.isr().size() == REPLICAS);
    }

    void electPreferredLeaders() throws ExecutionException, InterruptedException {
        for (List<TopicPartition> some : inRequests(partitions(), TOPICS_OF_REQUEST * PARTITIONS_OF_TOPIC)) {
            admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(some))
                    .partitions()
                    .get();
        }
        awaitAll(
                "the preferred leaders",
                partition -> partition.replicas().getFirst().equals(partition.leader()));
    }

    QuorumInfo quorum() throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get();
    }

    void unregister(int brokerId) throws ExecutionException, InterruptedException {
        admin.unregisterBroker(brokerId).all().get();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
