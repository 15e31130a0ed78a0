package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.wire.record.group.StreamsGroupCurrentMemberAssignmentKey;
import io.ottla.wire.record.group.StreamsGroupCurrentMemberAssignmentValue;
import io.ottla.wire.record.group.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import io.ottla.wire.record.group.StreamsGroupMemberMetadataKey;
import io.ottla.wire.record.group.StreamsGroupMemberMetadataValue;
import io.ottla.wire.record.group.StreamsGroupMemberMetadataValue.Endpoint;
import io.ottla.wire.record.group.StreamsGroupMemberMetadataValue.KeyValue;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMemberKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Writes and reads the records of a member of a streams group. */
public final class MemberRecords {
    private static final byte STABLE = 1;
    private static final byte UNREVOKED_TASKS = 2;
    private static final byte UNRELEASED_TASKS = 3;

    private MemberRecords() {}

    public static GroupEvent profile(String groupId, String memberId, MemberProfile profile) {
        MemberProfile.Placement placement = profile.placement();
        return GroupEvent.stored(
                new StreamsGroupMemberMetadataKey().groupId(groupId).memberId(memberId),
                new StreamsGroupMemberMetadataValue()
                        .instanceId(profile.instanceId().orElse(null))
                        .clientId(profile.clientId())
                        .clientHost(profile.clientHost())
                        .rebalanceTimeoutMs(profile.rebalanceTimeoutMs())
                        .topologyEpoch(placement.topologyEpoch())
                        .processId(placement.processId())
                        .rackId(placement.rackId().orElse(null))
                        .clientTags(placement.tags().entrySet().stream()
                                .map(tag -> new KeyValue().key(tag.getKey()).value(tag.getValue()))
                                .toList())
                        .userEndpoint(profile.endpoint()
                                .map(at -> new Endpoint().host(at.host()).port(at.port()))
                                .orElse(null)),
                StreamsRecords.VERSION);
    }

    public static GroupEvent held(String groupId, String memberId, HeldTasks held) {
        BiFunction<String, List<Integer>, TaskIds> plain =
                (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions);
        BiFunction<String, List<Integer>, TaskIds> withEpochs = (id, partitions) -> plain.apply(id, partitions)
                .assignmentEpochs(partitions.stream()
                        .map(partition -> held.activeSince().get(new Task(id, partition)))
                        .toList());
        return GroupEvent.stored(
                new StreamsGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId),
                new StreamsGroupCurrentMemberAssignmentValue()
                        .memberEpoch(held.epoch())
                        .previousMemberEpoch(held.previousEpoch())
                        .state(stateOf(held))
                        .activeTasks(held.assigned().list(TaskRole.ACTIVE, withEpochs))
                        .standbyTasks(held.assigned().list(TaskRole.STANDBY, plain))
                        .warmupTasks(held.assigned().list(TaskRole.WARMUP, plain))
                        .activeTasksPendingRevocation(held.revoking().list(TaskRole.ACTIVE, withEpochs))
                        .standbyTasksPendingRevocation(held.revoking().list(TaskRole.STANDBY, plain))
                        .warmupTasksPendingRevocation(held.revoking().list(TaskRole.WARMUP, plain)),
                StreamsRecords.VERSION);
    }

    private static byte stateOf(HeldTasks held) {
        if (held.isComplete()) {
            return STABLE;
        }
        return held.mustRevoke() ? UNREVOKED_TASKS : UNRELEASED_TASKS;
    }

    static MemberProfile read(StreamsGroupMemberMetadataValue value) {
        Map<String, String> tags = new TreeMap<>();
        value.clientTags().forEach(tag -> tags.put(tag.key(), tag.value()));
        return new MemberProfile(
                Optional.ofNullable(value.instanceId()),
                value.clientId(),
                value.clientHost(),
                value.rebalanceTimeoutMs(),
                new MemberProfile.Placement(
                        value.topologyEpoch(), value.processId(), Optional.ofNullable(value.rackId()), tags),
                Optional.ofNullable(value.userEndpoint()).map(at -> new MemberProfile.Endpoint(at.host(), at.port())));
    }

    static HeldTasks read(StreamsGroupCurrentMemberAssignmentValue value) {
        Map<Task, Integer> since = new TreeMap<>();
        Stream.concat(value.activeTasks().stream(), value.activeTasksPendingRevocation().stream())
                .forEach(entry -> {
                    // Older versions of Kafka store no epochs of tasks.
                    List<Integer> epochs = Objects.requireNonNullElse(entry.assignmentEpochs(), List.of());
                    for (int i = 0; i < entry.partitions().size(); i++) {
                        since.put(
                                new Task(
                                        entry.subtopologyId(),
                                        entry.partitions().get(i)),
                                i < epochs.size() ? epochs.get(i) : value.memberEpoch());
                    }
                });
        return new HeldTasks(
                value.memberEpoch(),
                value.previousMemberEpoch(),
                value.state() == STABLE,
                tasks(value.activeTasks(), value.standbyTasks(), value.warmupTasks()),
                tasks(
                        value.activeTasksPendingRevocation(),
                        value.standbyTasksPendingRevocation(),
                        value.warmupTasksPendingRevocation()),
                since);
    }

    private static Tasks tasks(List<TaskIds> active, List<TaskIds> standby, List<TaskIds> warmup) {
        return Tasks.read(active, standby, warmup, TaskIds::subtopologyId, TaskIds::partitions);
    }

    /** The tombstones of a member, in the order that Kafka demands when it loads them. */
    public static List<GroupEvent> removal(String groupId, String memberId) {
        return List.of(
                GroupEvent.removed(new StreamsGroupCurrentMemberAssignmentKey()
                        .groupId(groupId)
                        .memberId(memberId)),
                GroupEvent.removed(new StreamsGroupTargetAssignmentMemberKey()
                        .groupId(groupId)
                        .memberId(memberId)),
                GroupEvent.removed(
                        new StreamsGroupMemberMetadataKey().groupId(groupId).memberId(memberId)));
    }
}
