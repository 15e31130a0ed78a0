package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.group.streams.state.GroupBasis;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.broker.coordinator.group.streams.topology.TopicPlan;
import io.ottla.broker.coordinator.group.streams.topology.TopicPlanner;
import io.ottla.broker.coordinator.group.streams.topology.Topology;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;

/**
 * A group as a heartbeat finds it, with its present settings and topics.
 *
 * @param topology the group's own, or that of its first member
 */
record Situation(
        StreamsGroup group,
        StreamsSettings settings,
        Topology topology,
        TopicsView topics,
        long topicsHash,
        TopicPlan plan) {
    static Situation of(StreamsGroup group, StreamsGroupHeartbeatRequest request, Surroundings surroundings) {
        Topology topology = group.topology().orElseGet(() -> Topology.of(request.topology()));
        long topicsHash = surroundings.hashOf(topology.neededTopics());
        return new Situation(
                group,
                StreamsSettings.of(surroundings.valuesOf(group.groupId()), surroundings.brokerValues()),
                topology,
                surroundings.topics(),
                topicsHash,
                group.planFor(topicsHash).orElseGet(() -> TopicPlanner.plan(topology, surroundings.topics())));
    }

    boolean isPlanNew() {
        return group.planFor(topicsHash).isEmpty();
    }

    boolean isReady() {
        return plan instanceof TopicPlan.Ready;
    }

    GroupBasis basis() {
        return new GroupBasis(
                topicsHash, isReady() ? topology.epoch() : GroupBasis.NOT_READY, settings.assignorConfigs());
    }

    int standbysOf(Task task) {
        return topology.hasState(task) ? settings.standbys() : 0;
    }
}
