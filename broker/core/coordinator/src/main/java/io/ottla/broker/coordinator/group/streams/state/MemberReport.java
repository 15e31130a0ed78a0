package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.storage.budget.HeapBytes;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The facts of a member that are not stored. The member sends them again to a new coordinator. Immutable.
 *
 * @param offsets for each task whose state the member has, the sum of its changelog offsets
 * @param endOffsets the sums of the ends of these changelogs
 * @param namedExtent the {@link Tasks#extent} of the tasks that the member has named last; -1 if it is unknown
 * @param knowsTasks whether the member knows the tasks that are now assigned to it, provided that it knows its epoch
 */
public record MemberReport(Map<Task, Long> offsets, Map<Task, Long> endOffsets, int namedExtent, boolean knowsTasks) {
    public static final MemberReport NONE = new MemberReport(Map.of(), Map.of(), -1, false);

    private static final int ENTRY_BYTES = 96;

    /**
     * @param named the tasks that the request names
     * @param exists tells if the group has a task. Offsets of other tasks are dropped, which bounds their memory
     */
    public MemberReport updatedBy(StreamsGroupHeartbeatRequest request, Optional<Tasks> named, Predicate<Task> exists) {
        return new MemberReport(
                request.taskOffsets() == null ? offsets : byTask(request.taskOffsets(), exists),
                request.taskEndOffsets() == null ? endOffsets : byTask(request.taskEndOffsets(), exists),
                named.map(Tasks::extent).orElse(namedExtent),
                knowsTasks);
    }

    private static Map<Task, Long> byTask(List<StreamsGroupHeartbeatRequest.TaskOffset> sent, Predicate<Task> exists) {
        Map<Task, Long> byTask = new TreeMap<>();
        sent.forEach(each -> byTask.put(new Task(each.subtopologyId(), each.partition()), each.offset()));
        byTask.keySet().removeIf(exists.negate());
        return byTask;
    }

    /** Each task has an entry in a tree, and its own copy of its subtopology's id. */
    long heapBytes() {
        return Stream.concat(offsets.keySet().stream(), endOffsets.keySet().stream())
                .mapToLong(task -> ENTRY_BYTES + HeapBytes.of(task.subtopologyId()))
                .sum();
    }

    public MemberReport knowingTasks(boolean knows) {
        return new MemberReport(offsets, endOffsets, namedExtent, knows);
    }
}
