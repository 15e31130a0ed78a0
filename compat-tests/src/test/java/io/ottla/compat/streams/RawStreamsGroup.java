package io.ottla.compat.streams;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.groups.RawGroups;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Speaks for the members of a streams group on a raw connection. The application has one input and one changelog. */
public final class RawStreamsGroup implements AutoCloseable {
    private final Target target;
    private final String id;
    private final RawGroups connection;

    public RawStreamsGroup(Target target, String id) throws IOException {
        this.target = target;
        this.id = id;
        this.connection = new RawGroups(target);
        connection.awaitCoordinator();
    }

    public String input() {
        return id + "-input";
    }

    public String changelog() {
        return id + "-store-changelog";
    }

    /** Creates an input of two partitions, and lets the first member join. Returns the answer that has its tasks. */
    public StreamsGroupHeartbeatResponseData found(String memberId) {
        Clients.createTopic(target, input(), 2, Map.of());
        List<AlterConfigOp> noDelays = Stream.of("streams.initial.rebalance.delay.ms", "streams.assignment.interval.ms")
                .map(key -> new AlterConfigOp(new ConfigEntry(key, "0"), AlterConfigOp.OpType.SET))
                .toList();
        try (Admin admin = Clients.admin(target)) {
            Clients.get(
                    admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, id), noDelays))
                            .all());
        }
        Await.until(
                Duration.ofMinutes(1),
                () -> "tasks, not " + send(join(memberId)),
                () -> !send(join(memberId)).activeTasks().isEmpty());
        return send(join(memberId));
    }

    public StreamsGroupHeartbeatRequestData heartbeat(String memberId, int epoch) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(id)
                .setMemberId(memberId)
                .setMemberEpoch(epoch);
    }

    /** A heartbeat of a member that has these active tasks. */
    StreamsGroupHeartbeatRequestData having(String memberId, int epoch, List<Integer> partitions) {
        return heartbeat(memberId, epoch)
                .setActiveTasks(List.of(new StreamsGroupHeartbeatRequestData.TaskIds()
                        .setSubtopologyId("0")
                        .setPartitions(partitions)))
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
    }

    StreamsGroupHeartbeatRequestData join(String memberId) {
        return join(memberId, subtopology());
    }

    StreamsGroupHeartbeatRequestData join(String memberId, Subtopology subtopology) {
        return heartbeat(memberId, 0)
                .setProcessId("process-" + memberId)
                .setRebalanceTimeoutMs(300_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(subtopology)));
    }

    Subtopology subtopology() {
        return new Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of(input()))
                .setStateChangelogTopics(List.of(new TopicInfo()
                        .setName(changelog())
                        .setTopicConfigs(
                                List.of(new KeyValue().setKey("cleanup.policy").setValue("compact")))));
    }

    public StreamsGroupHeartbeatResponseData send(StreamsGroupHeartbeatRequestData request) {
        return (StreamsGroupHeartbeatResponseData) ask(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1, request);
    }

    /** Describes the group, with its members sorted by id. */
    StreamsGroupDescribeResponseData.DescribedGroup describe() {
        var request = new StreamsGroupDescribeRequestData()
                .setGroupIds(List.of(id))
                .setIncludeTopologyDescription(true)
                .setIncludeAuthorizedOperations(true);
        var group = ((StreamsGroupDescribeResponseData) ask(ApiKeys.STREAMS_GROUP_DESCRIBE, 1, request))
                .groups()
                .getFirst();
        group.members().sort(Comparator.comparing(StreamsGroupDescribeResponseData.Member::memberId));
        return group;
    }

    ApiMessage ask(ApiKeys api, int version, ApiMessage request) {
        return connection.ask(api, version, request);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
