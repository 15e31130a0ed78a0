package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.KeyPlacement;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes 1 and 2 have spent most of their budgets on groups. Then node 2 has to take the groups of node 1. */
@Tag("full")
class InheritedStateTest {
    private static final String OFFSETS = "__consumer_offsets";

    /** These take over half of a budget. */
    private static final int GROUPS_OF_EACH = 160;

    private final SimulatedCluster cluster = new SimulatedCluster(
            new ClusterPlan(
                    Pace.USUAL, 3, 2, Set.of(), id -> "ottla.state.max.bytes=1048576\noffsets.topic.num.partitions=2"),
            new SplittableRandom(1));
    private int groups;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aFailoverTakesNoRoomFromNewGroups() {
        cluster.start();
        cluster.create("read", 1);
        List<PartitionId> coordinators = cluster.create(OFFSETS, 2);
        cluster.operator().reassign(coordinators.get(0), List.of(1, 2, 3));
        cluster.operator().reassign(coordinators.get(1), List.of(2, 3, 1));
        cluster.run(2_000);
        assertThat(commitNewGroups(2 * GROUPS_OF_EACH)).containsOnly(ErrorCode.NONE);

        cluster.log().expectFindings();
        cluster.host(1).kill();
        cluster.run(3_000);

        assertThat(commitNewGroups(5)).containsOnly(ErrorCode.NONE);
        assertThat(commitNewGroups(GROUPS_OF_EACH)).endsWith(ErrorCode.POLICY_VIOLATION);
    }

    private List<ErrorCode> commitNewGroups(int count) {
        List<ErrorCode> errors = new ArrayList<>();
        for (int made = 0; made < count; made++) {
            String group = "group " + groups++;
            var offset = new OffsetCommitRequest.OffsetCommitRequestPartition().committedMetadata("m".repeat(1_000));
            var request = new OffsetCommitRequest()
                    .groupId(group)
                    .topics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                            .name("read")
                            .partitions(List.of(offset))));
            int leader = cluster.metadata()
                    .image()
                    .topics()
                    .partition(OFFSETS, KeyPlacement.partitionOf(group, 2))
                    .leader();
            cluster.running(leader)
                    .orElseThrow()
                    .<OffsetCommitResponse>handle(
                            ApiKey.OFFSET_COMMIT,
                            9,
                            request,
                            response -> errors.add(ErrorCode.forCode(response.topics()
                                    .getFirst()
                                    .partitions()
                                    .getFirst()
                                    .errorCode())));
            cluster.run(50);
        }
        return errors;
    }
}
