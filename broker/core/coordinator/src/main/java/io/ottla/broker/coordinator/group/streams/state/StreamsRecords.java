package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.broker.coordinator.group.streams.topology.Topology;
import io.ottla.wire.record.group.StreamsGroupMetadataKey;
import io.ottla.wire.record.group.StreamsGroupMetadataValue;
import io.ottla.wire.record.group.StreamsGroupMetadataValue.LastAssignmentConfig;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMemberKey;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMemberValue;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMemberValue.TaskIds;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMetadataKey;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMetadataValue;
import io.ottla.wire.record.group.StreamsGroupTopologyKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Writes and reads the records of a streams group's epoch, topology and target. */
public final class StreamsRecords {
    static final int VERSION = 0;

    private StreamsRecords() {}

    /** Raises the group's epoch by one. The fields of Kafka's plug-in for topology descriptions keep their values. */
    public static GroupEvent nextEpoch(StreamsGroup group, GroupBasis basis) {
        return GroupEvent.stored(
                new StreamsGroupMetadataKey().groupId(group.groupId()),
                new StreamsGroupMetadataValue()
                        .epoch(group.epoch() + 1)
                        .metadataHash(basis.topicsHash())
                        .validatedTopologyEpoch(basis.readyTopologyEpoch())
                        .lastAssignmentConfigs(basis.assignorConfigs().entrySet().stream()
                                .map(config -> new LastAssignmentConfig()
                                        .key(config.getKey())
                                        .value(config.getValue()))
                                .toList())
                        .storedDescriptionTopologyEpoch(group.metadata().storedDescriptionTopologyEpoch())
                        .failedDescriptionTopologyEpoch(group.metadata().failedDescriptionTopologyEpoch()),
                VERSION);
    }

    static GroupBasis basis(StreamsGroupMetadataValue value) {
        Map<String, String> configs = new TreeMap<>();
        if (value.lastAssignmentConfigs() != null) {
            value.lastAssignmentConfigs().forEach(config -> configs.put(config.key(), config.value()));
        }
        return new GroupBasis(value.metadataHash(), value.validatedTopologyEpoch(), configs);
    }

    public static GroupEvent topology(String groupId, Topology topology) {
        return GroupEvent.stored(new StreamsGroupTopologyKey().groupId(groupId), topology.stored(), VERSION);
    }

    public static GroupEvent targetEpoch(String groupId, int epoch, long atMs) {
        return GroupEvent.stored(
                new StreamsGroupTargetAssignmentMetadataKey().groupId(groupId),
                new StreamsGroupTargetAssignmentMetadataValue()
                        .assignmentEpoch(epoch)
                        .assignmentTimestamp(atMs),
                VERSION);
    }

    public static GroupEvent target(String groupId, String memberId, Tasks target) {
        BiFunction<String, List<Integer>, TaskIds> entry =
                (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions);
        return GroupEvent.stored(
                new StreamsGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId),
                new StreamsGroupTargetAssignmentMemberValue()
                        .activeTasks(target.list(TaskRole.ACTIVE, entry))
                        .standbyTasks(target.list(TaskRole.STANDBY, entry))
                        .warmupTasks(target.list(TaskRole.WARMUP, entry)),
                VERSION);
    }

    static Tasks read(StreamsGroupTargetAssignmentMemberValue value) {
        return Tasks.read(
                value.activeTasks(),
                value.standbyTasks(),
                value.warmupTasks(),
                TaskIds::subtopologyId,
                TaskIds::partitions);
    }

    /** The tombstones of an empty group, in the order that Kafka demands when it loads them. */
    public static List<GroupEvent> removal(String groupId) {
        return List.of(
                GroupEvent.removed(new StreamsGroupTargetAssignmentMetadataKey().groupId(groupId)),
                GroupEvent.removed(new StreamsGroupMetadataKey().groupId(groupId)),
                GroupEvent.removed(new StreamsGroupTopologyKey().groupId(groupId)));
    }
}
