package io.ottla.compat.cluster;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * For tests: moves the replicas of partitions, chooses their leaders, and compares the files of the replicas.
 *
 * @param nodes the nodes with the ids 1, 2, …
 */
record Replicas(Admin admin, List<Target> nodes) {
    private static final Duration DONE_WITHIN = Duration.ofMinutes(3);

    /** Waits until all replicas of a partition are in sync. */
    void awaitInSync(TopicPartition partition) {
        Await.until(
                DONE_WITHIN,
                () -> "replicas in sync: " + describe(partition),
                () -> describe(partition)
                        .filter(now -> now.isr().size() == now.replicas().size())
                        .isPresent());
    }

    /** Makes {@code broker} the first replica, and elects it as the leader. */
    void lead(TopicPartition partition, int broker) {
        awaitInSync(partition);
        List<Integer> replicas =
                new ArrayList<>(ids(describe(partition).orElseThrow().replicas()));
        replicas.removeIf(id -> id == broker);
        replicas.addFirst(broker);
        move(partition, replicas);
    }

    /** Moves a partition to these brokers. The first one leads it then. */
    void move(TopicPartition partition, List<Integer> brokers) {
        Await.until(DONE_WITHIN, () -> brokers + " to have " + describe(partition), () -> {
            tryToMove(partition, brokers);
            return describe(partition)
                    .filter(now -> ids(now.replicas()).equals(brokers)
                            && now.leader() != null
                            && now.leader().id() == brokers.getFirst())
                    .isPresent();
        });
    }

    /** Makes one attempt. The election is refused, for example, while the reassignment is under way. */
    private void tryToMove(TopicPartition partition, List<Integer> brokers) {
        try {
            admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(brokers))))
                    .all()
                    .get();
            admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).all().get();
        } catch (ExecutionException e) {
            // Tried again by the caller.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** The partition as the cluster tells it, or empty if no node answers right now. */
    Optional<TopicPartitionInfo> describe(TopicPartition partition) {
        try {
            return Optional.of(
                    Clients.get(admin.describeTopics(List.of(partition.topic())).allTopicNames())
                            .get(partition.topic())
                            .partitions()
                            .get(partition.partition()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    /** Waits until the files of all replicas contain the same bytes. The segments may begin at different offsets. */
    void awaitEqualLogs(TopicPartition partition) {
        awaitInSync(partition);
        List<Integer> replicas = ids(describe(partition).orElseThrow().replicas());
        List<byte[]> logs = new ArrayList<>();
        Await.until(DONE_WITHIN, () -> "equal logs of " + partition + difference(replicas, logs), () -> {
            logs.clear();
            replicas.forEach(broker -> logs.add(bytes(nodes.get(broker - 1), partition)));
            return logs.getFirst().length > 0 && logs.stream().allMatch(log -> Arrays.equals(log, logs.getFirst()));
        });
    }

    private static String difference(List<Integer> replicas, List<byte[]> logs) {
        return logs.stream()
                .map(log -> log.length + " bytes, equal to " + Arrays.mismatch(log, logs.getFirst()))
                .collect(Collectors.joining("; ", " on " + replicas + ": ", ""));
    }

    /** The contents of all the node's segments of a partition, in their order. */
    static byte[] bytes(Target node, TopicPartition partition) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.list(node.dataFolder().resolve(partition.toString()))) {
            for (Path segment : files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                all.write(Files.readAllBytes(segment));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all.toByteArray();
    }
}
