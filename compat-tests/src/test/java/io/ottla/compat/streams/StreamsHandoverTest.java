package io.ottla.compat.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ottla and Kafka use one data folder in turn. Each finds a streams group amid a rebalance, and completes it. */
@Tag("long")
class StreamsHandoverTest {
    @TempDir
    private Path folder;

    @Test
    void eachBrokerGoesOnWhereThePreviousOneStopped() throws IOException {
        TargetSettings settings = TargetSettings.in(folder);
        StreamsGroupDescribeResponseData.DescribedGroup left = null;
        int step = 0;
        for (FolderOwner owner : List.of(FolderOwner.OTTLA, FolderOwner.REFERENCE, FolderOwner.OTTLA)) {
            try (Target target = owner.create(settings)) {
                target.start();
                try (RawStreamsGroup group = new RawStreamsGroup(target, "app")) {
                    int epoch = left == null ? group.found("a").memberEpoch() : completeRebalance(group, left);
                    beginRebalance(group, epoch);
                    left = describe(group);
                }
                createAndDeleteGroup(target, "deleted-" + step++);
                target.stop();
            }
        }
    }

    /** Leaves out the size of the changelog, which a new coordinator of Kafka shows only after its first write. */
    private static StreamsGroupDescribeResponseData.DescribedGroup describe(RawStreamsGroup group) {
        var described = group.describe();
        described
                .topology()
                .subtopologies()
                .getFirst()
                .stateChangelogTopics()
                .getFirst()
                .setPartitions(0);
        return described;
    }

    /** A static member joins and goes away, while the first member has to give up a task for it. */
    private static void beginRebalance(RawStreamsGroup group, int epoch) {
        group.send(joinStatic(group, "b"));
        group.send(group.heartbeat("b", -2).setInstanceId("instance"));
        assertThat(tasksIn(group.send(group.heartbeat("a", epoch)))).containsExactly(0);
    }

    /** Returns the epoch at which the first member is alone again. */
    private static int completeRebalance(RawStreamsGroup group, StreamsGroupDescribeResponseData.DescribedGroup left) {
        int epoch = left.members().getFirst().memberEpoch();
        assertThat(group.send(group.heartbeat("a", epoch)).memberEpoch()).isEqualTo(epoch);
        assertThat(describe(group)).isEqualTo(left);

        assertThat(group.send(joinStatic(group, "c")).activeTasks()).isEmpty();
        assertThat(group.send(group.having("a", epoch, List.of(0))).memberEpoch())
                .isEqualTo(left.groupEpoch());
        assertThat(tasksIn(group.send(group.heartbeat("c", left.groupEpoch())))).containsExactly(1);
        group.send(group.heartbeat("c", -1));
        int alone = group.send(group.heartbeat("a", left.groupEpoch())).memberEpoch();
        return group.send(group.having("a", alone, List.of(0, 1))).memberEpoch();
    }

    private static StreamsGroupHeartbeatRequestData joinStatic(RawStreamsGroup group, String memberId) {
        return group.join(memberId)
                .setInstanceId("instance")
                .setProcessId("static")
                .setRackId("rack")
                .setUserEndpoint(new StreamsGroupHeartbeatRequestData.Endpoint()
                        .setHost("localhost")
                        .setPort(50_000))
                .setClientTags(List.of(new StreamsGroupHeartbeatRequestData.KeyValue()
                        .setKey("zone")
                        .setValue("north")));
    }

    private static List<Integer> tasksIn(StreamsGroupHeartbeatResponseData answer) {
        return answer.activeTasks().getFirst().partitions();
    }

    private static void createAndDeleteGroup(Target target, String id) throws IOException {
        try (RawStreamsGroup group = new RawStreamsGroup(target, id);
                Admin admin = Clients.admin(target)) {
            group.found("a");
            group.send(group.heartbeat("a", -1));
            Clients.get(admin.deleteStreamsGroups(List.of(id)).all());
            assertThat(Clients.get(admin.listGroups().all()))
                    .extracting(GroupListing::groupId)
                    .containsExactly("app");
        }
    }
}
