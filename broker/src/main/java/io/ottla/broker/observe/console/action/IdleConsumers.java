package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A classic, consumer or streams group, whose offsets are committed. */
record IdleConsumers(ClusterClient client, int coordinator, String id) implements IdleGroup {
    @Override
    public Map<TopicPartition, Long> offsets() throws IOException, Refusal {
        Map<Uuid, String> names = new HashMap<>();
        client.learnAll().topics().forEach(topic -> names.put(topic.topicId(), topic.name()));
        var request = new OffsetFetchRequest()
                .groups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                        .groupId(id)
                        .topics(null)));
        // The offsets of an open transaction are not final, so a preview cannot show them.
        request.requireStable(true);
        var group = client.ask(coordinator, ApiKey.OFFSET_FETCH, request, OffsetFetchResponse::read)
                .groups()
                .getFirst();
        Refusal.check("group " + id, group.errorCode(), null);
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        for (var topic : group.topics()) {
            // Newer versions name topics by id alone.
            String name = topic.name().isEmpty() ? names.get(topic.topicId()) : topic.name();
            for (var partition : topic.partitions()) {
                if (partition.errorCode() == ErrorCode.UNSTABLE_OFFSET_COMMIT.code()) {
                    throw new Refusal(
                            Refusal.CONFLICT,
                            "group " + id + " has offsets in an open transaction: wait until it ends or times out");
                }
                Refusal.check("group " + id, partition.errorCode(), null);
                if (name != null && partition.committedOffset() >= 0) {
                    offsets.put(new TopicPartition(name, partition.partitionIndex()), partition.committedOffset());
                }
            }
        }
        return offsets;
    }

    @Override
    public void store(Collection<OffsetStep> steps) throws IOException, Refusal {
        var request = new OffsetCommitRequest()
                .groupId(id)
                .topics(IdleGroup.byTopic(steps).stream()
                        .map(IdleConsumers::topic)
                        .toList());
        var answer = client.askOnce(coordinator, ApiKey.OFFSET_COMMIT, request, OffsetCommitResponse::read);
        IdleGroup.checkStored(answer.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> partition.errorCode())
                .toList());
    }

    private static OffsetCommitRequest.OffsetCommitRequestTopic topic(List<OffsetStep> steps) {
        var partitions = steps.stream()
                .map(step -> new OffsetCommitRequest.OffsetCommitRequestPartition()
                        .partitionIndex(step.partition().partition())
                        .committedOffset(step.to()));
        return new OffsetCommitRequest.OffsetCommitRequestTopic()
                .name(steps.getFirst().partition().topic())
                .topicId(steps.getFirst().topicId())
                .partitions(partitions.toList());
    }
}
