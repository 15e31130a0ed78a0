package io.ottla.broker.node.simulation;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Joins the group of a {@link SimulatedQueue} until it has all partitions. Then it asks for the group's offsets. */
final class QueueMember extends SimulatedClient {
    private static final int VERSION = 1;

    private final PartitionId coordinator;
    private final List<PartitionId> sources;
    private final Map<Integer, Long> startOffsets = new TreeMap<>();
    private boolean isAssigned;

    QueueMember(SimulatedCluster cluster, PartitionId coordinator, List<PartitionId> sources) {
        super(cluster);
        this.coordinator = coordinator;
        this.sources = sources;
    }

    boolean isAssigned() {
        return isAssigned;
    }

    void joinAgain() {
        isAssigned = false;
    }

    Map<Integer, Long> startOffsets() {
        return startOffsets;
    }

    boolean hasSeenTheEnd() {
        return sources.stream()
                .allMatch(source -> startOffsets.getOrDefault(source.partition(), -1L)
                        == cluster.checks().of(source).orElseThrow().end());
    }

    @Override
    PartitionId target() {
        return coordinator;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        if (isAssigned) {
            DescribeShareGroupOffsetsRequest question = new DescribeShareGroupOffsetsRequest()
                    .groups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                            .groupId(SimulatedQueue.GROUP)
                            .topics(null)));
            to.<DescribeShareGroupOffsetsResponse>handle(
                    ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
                    VERSION,
                    question,
                    response -> answer(to, request, () -> told(response)));
        } else {
            ShareGroupHeartbeatRequest join = new ShareGroupHeartbeatRequest()
                    .groupId(SimulatedQueue.GROUP)
                    .memberId("member")
                    .subscribedTopicNames(List.of(sources.getFirst().topic()));
            to.<ShareGroupHeartbeatResponse>handle(
                    ApiKey.SHARE_GROUP_HEARTBEAT,
                    VERSION,
                    join,
                    response -> answer(to, request, () -> joined(response)));
        }
    }

    private void joined(ShareGroupHeartbeatResponse response) {
        if (response.errorCode() == ErrorCode.NONE.code()) {
            isAssigned = response.assignment().topicPartitions().stream()
                    .anyMatch(topic -> topic.partitions().size() == sources.size());
        } else {
            failed(ErrorCode.forCode(response.errorCode()));
        }
    }

    private void told(DescribeShareGroupOffsetsResponse response) {
        response.groups()
                .getFirst()
                .topics()
                .forEach(topic -> topic.partitions().forEach(this::note));
    }

    private void note(DescribeShareGroupOffsetsResponsePartition partition) {
        startOffsets.put(partition.partitionIndex(), partition.startOffset());
    }
}
