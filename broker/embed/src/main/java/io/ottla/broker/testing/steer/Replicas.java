package io.ottla.broker.testing.steer;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.run.TestedNode;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Changes the logs of partitions, on all their replicas in this process. A change of leaders then undoes nothing. */
record Replicas(Brokers brokers, Patience patience) {

    /** Runs on the partition's shard. Returns empty if the replica is not ready. */
    private interface Work<T> {
        Optional<T> on(PartitionService service, Partition partition, ShardTurn turn);
    }

    /** Deletes all records of the partitions that are led in this process. Offsets go on from where they are. */
    void deleteRecords(List<TopicPartition> names) {
        Map<TopicPartition, Long> ends = awaitCommitted(names);
        onAll(ends.keySet(), (service, partition, turn) -> {
            boolean isDeleted = partition.log().advanceLogStartOffset(ends.get(partition.name()));
            service.partitions().wiringOf(partition.name()).burst().touch(partition, turn);
            service.logStarts().note(partition);
            return doneIf(isDeleted);
        });
        brokers.nodes().forEach(node -> node.insides().partitions().logStarts().write(() -> {}));
    }

    void compact(List<TopicPartition> names, ForcedCompaction compaction) {
        var unused = awaitCommitted(names);
        onAll(names, (service, partition, turn) -> {
            ShardWiring wiring = service.partitions().wiringOf(partition.name());
            return doneIf(compaction.run(wiring.burst(), wiring.environment().disk(), partition, turn));
        });
    }

    /** Returns the present ends of the leaders' logs, as soon as all replicas know them to be committed. */
    private Map<TopicPartition, Long> awaitCommitted(List<TopicPartition> names) {
        Map<TopicPartition, Long> ends = patience.get(() -> onLeaders(
                names, (service, partition, turn) -> Optional.of(partition.log().logEndOffset())));
        Map<TopicPartition, List<Integer>> complete =
                patience.get(() -> onLeaders(ends.keySet(), (service, partition, turn) -> {
                    long end = ends.get(partition.name());
                    return doneIf(partition.highWatermark() >= end).map(committed -> partition.followersWith(end));
                }));
        onAll(complete.keySet(), (service, partition, turn) -> {
            long end = ends.get(partition.name());
            int self = service.views().current().nodeId();
            if (!partition.leadership().leads()
                    && complete.get(partition.name()).contains(self)) {
                // The leader would tell this only when the follower's fetch has waited in vain for more records.
                partition.followedTo(end);
                service.partitions().wiringOf(partition.name()).burst().touch(partition, turn);
            }
            return doneIf(partition.highWatermark() >= end);
        });
        return ends;
    }

    private <T> Map<TopicPartition, T> onLeaders(Collection<TopicPartition> names, Work<T> work)
            throws NotYetException {
        Map<Integer, List<TopicPartition>> byLeader = brokers.byLeader(names);
        Map<TopicPartition, T> results = new TreeMap<>();
        for (TestedNode node : brokers.nodes()) {
            results.putAll(on(node, byLeader.getOrDefault(node.id(), List.of()), work));
        }
        return results;
    }

    private void onAll(Collection<TopicPartition> names, Work<Boolean> work) {
        for (TestedNode node : brokers.nodes()) {
            patience.until(() -> on(node, hostedBy(node, names), work));
        }
    }

    private List<TopicPartition> hostedBy(TestedNode node, Collection<TopicPartition> names) {
        TopicsImage topics = brokers.image().topics();
        return names.stream()
                .filter(name -> {
                    PartitionRegistration partition = topics.partition(name.topic(), name.partition());
                    return partition != null && partition.replicas().contains(node.id());
                })
                .toList();
    }

    private static <T> Map<TopicPartition, T> on(TestedNode node, List<TopicPartition> names, Work<T> work)
            throws NotYetException {
        PartitionService service = node.insides().partitions();
        CompletableFuture<List<Optional<T>>> done = new CompletableFuture<>();
        new PartitionQuery<TopicPartition, Optional<T>>(
                        service.partitions(),
                        name -> name,
                        (partition, name, turn) -> work.on(service, partition, turn),
                        error -> Optional.empty())
                .start(names, done::complete, done::completeExceptionally);
        Iterator<Optional<T>> answers = node.answer(done).iterator();
        Map<TopicPartition, T> results = new TreeMap<>();
        for (TopicPartition name : names) {
            results.put(
                    name,
                    answers.next()
                            .orElseThrow(() -> new NotYetException("the replica of " + name + " on broker " + node.id()
                                    + " is offline, busy or short of disk space, or has uncommitted records")));
        }
        return results;
    }

    private static Optional<Boolean> doneIf(boolean isDone) {
        return isDone ? Optional.of(true) : Optional.empty();
    }
}
