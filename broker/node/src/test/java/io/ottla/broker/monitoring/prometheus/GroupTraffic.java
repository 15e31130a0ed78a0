package io.ottla.broker.monitoring.prometheus;

import io.ottla.broker.api.group.ConsumerGroupHeartbeatHandler;
import io.ottla.broker.api.group.ConsumerProtocol;
import io.ottla.broker.api.group.DeleteGroupsHandler;
import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.group.OffsetCommitHandler;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.coordinator.group.GroupCoordinatorKind;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.streams.StreamsCommand;
import io.ottla.broker.coordinator.runtime.CoordinatorMetrics;
import io.ottla.broker.coordinator.runtime.CoordinatorReply;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import java.util.List;
import java.util.Random;

/**
 * Sends requests to the group coordinator of a simulated broker, so that each metric of the coordinator has a value.
 * Used by {@link MetricsAppendixTest}.
 */
final class GroupTraffic {
    /** After this time, the coordinator has counted its groups. */
    private static final long CENSUS_MS = 30_000;

    final MetricsRegistry metrics = new MetricsRegistry();
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators;
    private final GroupRequests groups;

    GroupTraffic() {
        NodeConfig settings =
                NodeConfigs.builder().set("offsets.topic.num.partitions", "1").build();
        coordinators = new Coordinators<>(
                new GroupCoordinatorKind(
                        settings.groups(), any -> settings.configs(), new Random(1), (effect, origin) -> {}),
                broker.service,
                new CoordinatorMetrics(metrics, "group_coordinator"));
        groups = new GroupRequests(coordinators);
        broker.follow(coordinators::clusterChanged);
        coordinators.begin();
        broker.createTopic(GroupCoordinatorKind.TOPIC, 1);
        broker.createTopic("t", 1);
    }

    void run() {
        broker.call(
                new ConsumerGroupHeartbeatHandler(
                        groups,
                        new ConsumerProtocol(
                                true, () -> broker.service.views().current().image()),
                        null),
                1,
                new ConsumerGroupHeartbeatRequest()
                        .groupId("together")
                        .memberId("member")
                        .rebalanceTimeoutMs(60_000)
                        .subscribedTopicNames(List.of("t"))
                        .topicPartitions(List.of()));
        broker.call(
                new OffsetCommitHandler(
                        groups, () -> broker.service.views().current().image()),
                9,
                new OffsetCommitRequest()
                        .groupId("alone")
                        .topics(List.of(new OffsetCommitRequestTopic()
                                .name("t")
                                .partitions(List.of(new OffsetCommitRequestPartition().committedOffset(1))))));
        broker.call(new DeleteGroupsHandler(groups), 2, new DeleteGroupsRequest().groupsNames(List.of("alone")));
        joinShareAndStreamsGroups();
        broker.advance(CENSUS_MS);
    }

    private void joinShareAndStreamsGroups() {
        var caller = new GroupCommand.Caller("client", "/127.0.0.1", (short) 1, GroupCommand.Caller.ALL_TOPICS);
        var share = new ShareGroupHeartbeatRequest()
                .groupId("queue")
                .memberId("member")
                .subscribedTopicNames(List.of("t"));
        var streams = new StreamsGroupHeartbeatRequest()
                .groupId("application")
                .memberId("member")
                .processId("process")
                .rebalanceTimeoutMs(60_000)
                .topology(new StreamsGroupHeartbeatRequest.Topology())
                .activeTasks(List.of())
                .standbyTasks(List.of())
                .warmupTasks(List.of());
        coordinators.sendTo(0, new GroupCommand.Request<>(caller, share), CoordinatorReply.ignored());
        coordinators.sendTo(
                0, new StreamsCommand.Heartbeat(caller, streams, topic -> true), CoordinatorReply.ignored());
    }
}
