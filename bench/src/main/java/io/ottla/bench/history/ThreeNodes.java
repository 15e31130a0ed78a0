package io.ottla.bench.history;

import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** The nodes 1, 2 and 3, as an operator sees them. */
public record ThreeNodes(ProcessCluster cluster, Admin admin, Patience patience) {
    static final List<Integer> IDS = List.of(1, 2, 3);

    /** More frequent questions would take CPU time from the nodes. */
    private static final long LOOK_EVERY_MS = 80;

    public List<Target> all() {
        return cluster.nodes();
    }

    Target node(int id) {
        return cluster.node(id);
    }

    /** Stops all nodes cleanly, and at once. */
    void stop() {
        cluster.stop(IDS);
    }

    /** Waits until all replicas are in sync, and the preferred ones serve as leaders. */
    public void settle() throws InterruptedException {
        await(
                "all replicas to be in sync",
                () -> holdsForAll(info -> info.isr().size() == info.replicas().size()));
        await("the preferred leaders", () -> {
            admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
            return holdsForAll(info -> info.replicas().getFirst().equals(info.leader()));
        });
        await("the leaders' answers", () -> {
            var ends = partitions().keySet().stream()
                    .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
            return admin.listOffsets(ends).all().get().size() == ends.size();
        });
    }

    boolean holdsForAll(Predicate<TopicPartitionInfo> condition) throws ExecutionException, InterruptedException {
        return partitions().values().stream().allMatch(condition);
    }

    private Map<TopicPartition, TopicPartitionInfo> partitions() throws ExecutionException, InterruptedException {
        var names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        Map<TopicPartition, TopicPartitionInfo> partitions = new HashMap<>();
        admin.describeTopics(names)
                .allTopicNames()
                .get()
                .forEach((name, topic) -> topic.partitions()
                        .forEach(info -> partitions.put(new TopicPartition(name, info.partition()), info)));
        return partitions;
    }

    static <T> T answer(String what, Future<T> request) throws InterruptedException {
        try {
            return request.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the request for " + what + " failed: " + e.getCause(), e);
        }
    }

    /** Returns the time until an attempt succeeds. */
    Duration await(String what, Patience.Attempt attempt) throws InterruptedException {
        long startNanos = System.nanoTime();
        patience.await(what, () -> {
            Thread.sleep(LOOK_EVERY_MS);
            return attempt.succeeds();
        });
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
