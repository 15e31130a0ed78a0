package io.ottla.broker.status.survey;

import io.ottla.broker.api.sign.Work;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.job.JobKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Estimates how far replicas are that are out of sync, by the sizes of their logs and their leaders'. Kafka tells those too. */
final class CatchUps {
    private final StoredLogs stored;
    private final Map<Integer, List<Partition>> outOfSync = new HashMap<>();

    CatchUps(List<Topic> topics, StoredLogs stored) {
        this.stored = stored;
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
        Set<TopicPartition> copied = broker.work().stream()
                .filter(work -> work.is(JobKind.COPY))
                .map(Work::partition)
                .collect(Collectors.toSet());
        return Work.bounded(outOfSync.getOrDefault(broker.id(), List.of()).stream()
                .filter(one -> !copied.contains(one.name()))
                .flatMap(one -> stored.sizeOn(broker.id(), one.name()).stream().mapToObj(bytes -> of(one, bytes)))
                .toList());
    }

    private Work of(Partition partition, long ownBytes) {
        long leaderBytes = stored.sizeOn(partition.leader(), partition.name()).orElse(0);
        return new Work(
                Work.CATCH_UP,
                partition.name(),
                1,
                Math.min(ownBytes, leaderBytes),
                leaderBytes,
                partition.hasLeader() ? "" : "a leader");
    }
}
