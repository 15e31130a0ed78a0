package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.broker.coordinator.group.streams.topology.TopicPlanner;
import io.ottla.broker.coordinator.group.streams.topology.TopologyRules;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.TaskOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks a StreamsGroupHeartbeat by itself, without its group. */
public final class HeartbeatRules {
    private HeartbeatRules() {}

    /** Returns the reason to refuse the request; empty if there is none. */
    public static Optional<Refusal> check(StreamsGroupHeartbeatRequest request) {
        var topology = Optional.ofNullable(request.topology());
        return topology.flatMap(TopologyRules::checkNames)
                .or(() -> named("MemberId", request.memberId()))
                .or(() -> named("GroupId", request.groupId()))
                .or(() -> named("InstanceId", request.instanceId()))
                .or(() -> named("RackId", request.rackId()))
                .or(() -> request.memberEpoch() == HeldTasks.JOINING ? checkJoin(request) : checkLater(request))
                .or(() -> topology.flatMap(TopologyRules::check))
                .or(() -> require(
                        request.memberEpoch() < 0
                                || (areDistinct(request.taskOffsets()) && areDistinct(request.taskEndOffsets())),
                        "A list of task offsets may name each task only once."));
    }

    private static Optional<Refusal> named(String field, String value) {
        return value != null && value.isBlank() ? invalid(field + " can't be empty.") : Optional.empty();
    }

    private static Optional<Refusal> checkJoin(StreamsGroupHeartbeatRequest request) {
        return require(request.rebalanceTimeoutMs() != -1, "A joining member must send its RebalanceTimeoutMs.")
                .or(() -> require(
                        taskLists(request).allMatch(tasks -> tasks != null && tasks.isEmpty()),
                        "A joining member must send three empty lists of tasks."))
                .or(() -> require(request.topology() != null, "A joining member must send its Topology."));
    }

    private static Optional<Refusal> checkLater(StreamsGroupHeartbeatRequest request) {
        return require(request.memberEpoch() >= HeldTasks.AWAY, "MemberEpoch must be -2 or more.")
                .or(() -> require(
                        request.memberEpoch() != HeldTasks.AWAY || request.instanceId() != null,
                        "MemberEpoch -2 needs an InstanceId."))
                .or(() -> require(
                        taskLists(request).allMatch(Objects::isNull)
                                || taskLists(request).allMatch(Objects::nonNull),
                        "A member must send all three lists of tasks, or none."))
                .or(() -> require(
                        taskLists(request).filter(Objects::nonNull).allMatch(HeartbeatRules::fitsATopology),
                        "The member names more tasks, or longer ids, than a topology may have."))
                .or(() -> require(request.topology() == null, "Only a joining member may send a Topology."));
    }

    private static boolean fitsATopology(List<TaskIds> tasks) {
        return tasks.stream().mapToLong(each -> each.partitions().size()).sum() <= TopicPlanner.TASKS_MAX
                && tasks.stream().allMatch(each -> each.subtopologyId().length() <= TopologyRules.ID_LENGTH_MAX);
    }

    /** The active, standby and warm-up tasks. Each list may be null. */
    static Stream<List<TaskIds>> taskLists(StreamsGroupHeartbeatRequest request) {
        return Stream.of(request.activeTasks(), request.standbyTasks(), request.warmupTasks());
    }

    private static boolean areDistinct(List<TaskOffset> offsets) {
        return offsets == null
                || offsets.stream()
                                .map(each -> new Task(each.subtopologyId(), each.partition()))
                                .distinct()
                                .count()
                        == offsets.size();
    }

    private static Optional<Refusal> require(boolean holds, String message) {
        return holds ? Optional.empty() : invalid(message);
    }

    private static Optional<Refusal> invalid(String message) {
        return Optional.of(new Refusal(ErrorCode.INVALID_REQUEST, message));
    }
}
