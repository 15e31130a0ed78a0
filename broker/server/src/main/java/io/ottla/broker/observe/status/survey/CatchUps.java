package io.ottla.broker.observe.status.survey;

import io.ottla.broker.observe.status.ClusterState.Broker;
import io.ottla.broker.observe.status.ClusterState.Partition;
import io.ottla.broker.observe.status.ClusterState.Topic;
import io.ottla.broker.observe.status.sign.Work;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.job.JobKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Estimates how far replicas are that are out of sync, by the sizes of their logs and their leaders'. Kafka tells those too. */
final class CatchUps {
    private final Map<Integer, Map<TopicPartition, Long>> logSizes;
    private final Map<Integer, List<Partition>> outOfSync = new HashMap<>();

    /** @param logSizes by the id of the broker */
    CatchUps(List<Topic> topics, Map<Integer, Map<TopicPartition, Long>> logSizes) {
        this.logSizes = logSizes;
        topics.stream().flatMap(topic -> topic.partitions().stream()).forEach(one -> {
            for (Integer id : one.replicas()) {
                if (!one.inSync().contains(id)) {
                    outOfSync.computeIfAbsent(id, any -> new ArrayList<>()).add(one);
                }
            }
        });
    }

    /** Leaves out the logs that the broker itself names as being copied. */
    List<Work> of(Broker broker) {
        Map<TopicPartition, Long> own = new HashMap<>(logSizes.getOrDefault(broker.id(), Map.of()));
        broker.work().stream().filter(work -> work.is(JobKind.COPY)).forEach(work -> own.remove(work.partition()));
        return Work.bounded(outOfSync.getOrDefault(broker.id(), List.of()).stream()
                .filter(one -> own.containsKey(one.name()))
                .map(one -> of(one, own.get(one.name())))
                .toList());
    }

    private Work of(Partition partition, long ownBytes) {
        long leaderBytes = logSizes.getOrDefault(partition.leader(), Map.of()).getOrDefault(partition.name(), 0L);
        return new Work(
                Work.CATCH_UP,
                partition.name(),
                1,
                Math.min(ownBytes, leaderBytes),
                leaderBytes,
                partition.hasLeader() ? "" : "a leader");
    }
}
