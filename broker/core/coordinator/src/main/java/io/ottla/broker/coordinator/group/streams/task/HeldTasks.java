package io.ottla.broker.coordinator.group.streams.task;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The tasks that a member holds, and its progress towards its target. Immutable.
 *
 * @param previousEpoch the epoch that the member still sends if it has missed an answer
 * @param isComplete whether {@code assigned} is the whole target of {@code epoch}
 * @param revoking the tasks that the member was told to give up, and may still have
 * @param activeSince the epoch at which the member got each active task, also those that it is giving up
 */
public record HeldTasks(
        int epoch,
        int previousEpoch,
        boolean isComplete,
        Tasks assigned,
        Tasks revoking,
        Map<Task, Integer> activeSince) {
    /** The epoch with which a member joins. */
    public static final int JOINING = 0;
    /** The epoch of a static member that has left and will come back. */
    public static final int AWAY = -2;

    public static final HeldTasks NONE = new HeldTasks(JOINING, JOINING, true, Tasks.NONE, Tasks.NONE, Map.of());

    public boolean hasReached(int targetEpoch) {
        return isComplete && epoch == targetEpoch;
    }

    public boolean mustRevoke() {
        return !revoking.isEmpty();
    }

    /** Tells if the member waits for tasks that other members still hold. */
    public boolean isWaiting() {
        return !isComplete && !mustRevoke();
    }

    public boolean isActive(Task task) {
        return activeSince.containsKey(task);
    }

    /** The assigned tasks and those that the member is giving up. */
    public Set<Task> all() {
        Set<Task> all = new TreeSet<>(assigned.roles().keySet());
        all.addAll(revoking.roles().keySet());
        return all;
    }

    /** Keeps the assigned tasks for a static member's return. The others are free at once. */
    public HeldTasks away() {
        Map<Task, Integer> since = new TreeMap<>();
        assigned.in(TaskRole.ACTIVE).forEach(task -> since.put(task, JOINING));
        return new HeldTasks(AWAY, previousEpoch, isComplete, assigned, Tasks.NONE, since);
    }

    /** The same tasks, for a static member that has come back. */
    public HeldTasks back() {
        return new HeldTasks(JOINING, JOINING, isComplete, assigned, revoking, activeSince);
    }
}
