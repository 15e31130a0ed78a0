package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.group.streams.state.MemberProfile;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroups;
import io.ottla.broker.coordinator.group.streams.state.StreamsMember;
import io.ottla.broker.coordinator.group.streams.task.StickyAssignor;
import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.broker.coordinator.group.streams.topology.Topology;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import io.ottla.wire.message.StreamsGroupDescribeResponse.Assignment;
import io.ottla.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.ottla.wire.message.StreamsGroupDescribeResponse.Endpoint;
import io.ottla.wire.message.StreamsGroupDescribeResponse.KeyValue;
import io.ottla.wire.message.StreamsGroupDescribeResponse.Member;
import io.ottla.wire.message.StreamsGroupDescribeResponse.Subtopology;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TaskIds;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TaskOffset;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopicInfo;
import io.ottla.wire.record.group.StreamsGroupTopologyValue;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Answers StreamsGroupDescribe. */
record StreamsDescriptions(StreamsGroups groups, Surroundings surroundings) {
    DescribedGroup describe(String groupId) {
        return groups.find(groupId).map(this::group).orElseGet(() -> {
            Refusal refusal = surroundings.notFound(groupId, GroupType.STREAMS);
            return new DescribedGroup()
                    .groupId(groupId)
                    .errorCode(refusal.error().code())
                    .errorMessage(refusal.message());
        });
    }

    private DescribedGroup group(StreamsGroup group) {
        Topology topology = group.topology().orElseGet(() -> new Topology(new StreamsGroupTopologyValue()));
        return new DescribedGroup()
                .groupId(group.groupId())
                .groupState(group.state())
                .groupEpoch(group.epoch())
                .assignmentEpoch(group.targetEpoch())
                .assignorName(StickyAssignor.NAME)
                .topologyDescription(group.graph().orElse(null))
                .topology(new StreamsGroupDescribeResponse.Topology()
                        .epoch(topology.epoch())
                        .subtopologies(topology.subtopologies().stream()
                                .map(this::subtopology)
                                .toList()))
                .members(group.members().stream()
                        .map(member -> member(member, group.targetOf(member.memberId())))
                        .toList());
    }

    private Subtopology subtopology(StreamsGroupTopologyValue.Subtopology stored) {
        return new Subtopology()
                .subtopologyId(stored.subtopologyId())
                .sourceTopics(stored.sourceTopics().stream().sorted().toList())
                .repartitionSinkTopics(
                        stored.repartitionSinkTopics().stream().sorted().toList())
                .repartitionSourceTopics(topics(stored.repartitionSourceTopics()))
                .stateChangelogTopics(topics(stored.stateChangelogTopics()));
    }

    private List<TopicInfo> topics(List<StreamsGroupTopologyValue.TopicInfo> stored) {
        return stored.stream()
                .map(this::topic)
                .sorted(Comparator.comparing(TopicInfo::name))
                .toList();
    }

    private TopicInfo topic(StreamsGroupTopologyValue.TopicInfo stored) {
        return new TopicInfo()
                .name(stored.name())
                .partitions(surroundings
                        .topics()
                        .byName(stored.name())
                        .map(TopicsView.Topic::partitionCount)
                        .orElse(stored.partitions()))
                .replicationFactor(stored.replicationFactor())
                .topicConfigs(stored.topicConfigs().stream()
                        .map(config -> new KeyValue().key(config.key()).value(config.value()))
                        .toList());
    }

    private static Member member(StreamsMember member, Tasks target) {
        MemberProfile profile = member.profile();
        MemberProfile.Placement placement = profile.placement();
        return new Member()
                .memberId(member.memberId())
                .memberEpoch(member.held().epoch())
                .instanceId(profile.instanceId().orElse(null))
                .rackId(placement.rackId().orElse(null))
                .clientId(profile.clientId())
                .clientHost(profile.clientHost())
                .topologyEpoch(placement.topologyEpoch())
                .processId(placement.processId())
                .userEndpoint(profile.endpoint()
                        .map(at -> new Endpoint().host(at.host()).port(at.port()))
                        .orElse(null))
                .clientTags(placement.tags().entrySet().stream()
                        .map(tag -> new KeyValue().key(tag.getKey()).value(tag.getValue()))
                        .toList())
                .taskOffsets(offsets(member.report().offsets()))
                .taskEndOffsets(offsets(member.report().endOffsets()))
                .assignment(assignment(member.held().assigned()))
                .targetAssignment(assignment(target));
    }

    private static List<TaskOffset> offsets(Map<Task, Long> offsets) {
        return offsets.entrySet().stream()
                .map(each -> new TaskOffset()
                        .subtopologyId(each.getKey().subtopologyId())
                        .partition(each.getKey().partition())
                        .offset(each.getValue()))
                .toList();
    }

    private static Assignment assignment(Tasks tasks) {
        BiFunction<String, List<Integer>, TaskIds> entry =
                (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions);
        return new Assignment()
                .activeTasks(tasks.list(TaskRole.ACTIVE, entry))
                .standbyTasks(tasks.list(TaskRole.STANDBY, entry))
                .warmupTasks(tasks.list(TaskRole.WARMUP, entry));
    }
}
