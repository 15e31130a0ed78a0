package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import java.util.List;

/**
 * Checks that a simulated cluster loses no committed offset. This consumer commits ever higher offsets for its group.
 * After each commit, it fetches the committed offset, and compares the two.
 */
final class OffsetCommitter extends SimulatedClient {
    /** Up to this version, both requests have topic names. Later versions have topic ids. */
    private static final int BY_NAME = 9;

    private final String group;
    private final PartitionId coordinator;
    private final PartitionId consumed;
    private long acknowledged;
    private boolean asks;

    /** @param coordinator the partition that stores the state of {@code group} */
    OffsetCommitter(SimulatedCluster cluster, String group, PartitionId coordinator, PartitionId consumed) {
        super(cluster);
        this.group = group;
        this.coordinator = coordinator;
        this.consumed = consumed;
    }

    @Override
    PartitionId target() {
        return coordinator;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        if (asks) {
            to.<OffsetFetchResponse>handle(
                    ApiKey.OFFSET_FETCH,
                    BY_NAME,
                    question(),
                    response -> answer(to, request, () -> told(response.groups().getFirst())));
        } else {
            to.<OffsetCommitResponse>handle(
                    ApiKey.OFFSET_COMMIT,
                    BY_NAME,
                    commit(),
                    response -> answer(
                            to,
                            request,
                            () -> committed(ErrorCode.forCode(response.topics()
                                    .getFirst()
                                    .partitions()
                                    .getFirst()
                                    .errorCode()))));
        }
    }

    private OffsetCommitRequest commit() {
        return new OffsetCommitRequest()
                .groupId(group)
                .topics(List.of(new OffsetCommitRequestTopic()
                        .name(consumed.topic())
                        .partitions(List.of(new OffsetCommitRequestPartition()
                                .partitionIndex(consumed.partition())
                                .committedOffset(acknowledged + 1)))));
    }

    private OffsetFetchRequest question() {
        return new OffsetFetchRequest()
                .groups(List.of(new OffsetFetchRequestGroup()
                        .groupId(group)
                        .topics(List.of(new OffsetFetchRequestTopics()
                                .name(consumed.topic())
                                .partitionIndexes(List.of(consumed.partition()))))));
    }

    private void committed(ErrorCode error) {
        if (error == ErrorCode.NONE) {
            acknowledged++;
            succeeded();
            asks = true;
        } else {
            failed(error);
        }
    }

    private void told(OffsetFetchResponseGroup response) {
        if (response.errorCode() == ErrorCode.NONE.code()) {
            assertThat(response.topics().getFirst().partitions().getFirst().committedOffset())
                    .as("committed offset of %s", group)
                    .isEqualTo(acknowledged);
            asks = false;
        } else {
            failed(ErrorCode.forCode(response.errorCode()));
        }
    }
}
