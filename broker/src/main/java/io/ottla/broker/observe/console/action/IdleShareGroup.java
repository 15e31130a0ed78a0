package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A share group. With a new start offset, it forgets which later records were done. */
record IdleShareGroup(ClusterClient client, int coordinator, String id) implements IdleGroup {
    @Override
    public Map<TopicPartition, Long> offsets() throws IOException, Refusal {
        var request = new DescribeShareGroupOffsetsRequest()
                .groups(List.of(
                        new DescribeShareGroupOffsetsRequestGroup().groupId(id).topics(null)));
        var group = client.ask(
                        coordinator,
                        ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
                        request,
                        DescribeShareGroupOffsetsResponse::read)
                .groups()
                .getFirst();
        Refusal.check("group " + id, group.errorCode(), group.errorMessage());
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        for (var topic : group.topics()) {
            for (var partition : topic.partitions()) {
                Refusal.check("group " + id, partition.errorCode(), partition.errorMessage());
                if (partition.startOffset() >= 0) {
                    offsets.put(
                            new TopicPartition(topic.topicName(), partition.partitionIndex()), partition.startOffset());
                }
            }
        }
        return offsets;
    }

    @Override
    public void store(Collection<OffsetStep> steps) throws IOException, Refusal {
        var request = new AlterShareGroupOffsetsRequest()
                .groupId(id)
                .topics(IdleGroup.byTopic(steps).stream()
                        .map(IdleShareGroup::topic)
                        .toList());
        var answer = client.askOnce(
                coordinator, ApiKey.ALTER_SHARE_GROUP_OFFSETS, request, AlterShareGroupOffsetsResponse::read);
        Refusal.check("group " + id, answer.errorCode(), answer.errorMessage());
        IdleGroup.checkStored(answer.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> partition.errorCode())
                .toList());
    }

    private static AlterShareGroupOffsetsRequestTopic topic(List<OffsetStep> steps) {
        var partitions = steps.stream()
                .map(step -> new AlterShareGroupOffsetsRequestPartition()
                        .partitionIndex(step.partition().partition())
                        .startOffset(step.to()));
        return new AlterShareGroupOffsetsRequestTopic()
                .topicName(steps.getFirst().partition().topic())
                .partitions(partitions.toList());
    }
}
