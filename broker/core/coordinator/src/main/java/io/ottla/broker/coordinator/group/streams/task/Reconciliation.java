package io.ottla.broker.coordinator.group.streams.task;

import io.ottla.storage.Invariant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Moves a member towards its target, one step for each heartbeat.
 *
 * <pre>
 *   complete, waiting ─► revoking   The target lacks some of its tasks. It keeps its epoch.
 *   any               ─► waiting    It has given them up, and gets the target's epoch and the free tasks.
 *   any               ─► complete   It has its whole target.
 * </pre>
 *
 * <p>A task that only changes its role stays with the member, which so keeps the task's state.
 *
 * @param isFree tells if the other members' tasks allow this member to have a task in a role
 */
public record Reconciliation(int targetEpoch, Tasks target, BiPredicate<Task, TaskRole> isFree) {
    /** @param reported the tasks that the member says it has; empty if its heartbeat does not say */
    public HeldTasks next(HeldTasks held, Optional<Tasks> reported) {
        if (held.hasReached(targetEpoch) || mayStillHave(held.revoking(), held.assigned(), reported)) {
            return held;
        }
        SortedMap<Task, TaskRole> kept = new TreeMap<>();
        SortedMap<Task, TaskRole> lost = new TreeMap<>();
        held.assigned().roles().forEach((task, role) -> {
            TaskRole wanted = target.roles().get(task);
            if (wanted == null || !isFree.test(task, role)) {
                lost.put(task, role);
            } else if (wanted == TaskRole.ACTIVE) {
                // A standby goes on copying until the task is free.
                kept.put(task, role);
            } else {
                kept.put(task, wanted);
                if (role == TaskRole.ACTIVE) {
                    lost.put(task, role);
                }
            }
        });
        Tasks revoking = new Tasks(lost);
        if (mayStillHave(revoking, new Tasks(kept), reported)) {
            int epoch = held.mustRevoke() ? Math.min(held.epoch() + 1, targetEpoch) : held.epoch();
            return step(held, epoch, new Tasks(kept), revoking);
        }
        target.roles().forEach((task, role) -> {
            if (isFree.test(task, role)) {
                kept.put(task, role);
            }
        });
        return step(held, targetEpoch, new Tasks(kept), Tasks.NONE);
    }

    /** A revoked task counts in any role but the one that the member keeps, since it may have missed a change of role. */
    private static boolean mayStillHave(Tasks revoked, Tasks kept, Optional<Tasks> reported) {
        return reported.orElse(revoked).roles().entrySet().stream()
                .anyMatch(each -> revoked.has(each.getKey()) && !kept.has(each.getKey(), each.getValue()));
    }

    private HeldTasks step(HeldTasks held, int epoch, Tasks assigned, Tasks revoking) {
        for (Task task : assigned.in(TaskRole.ACTIVE)) {
            Invariant.check(
                    held.assigned().has(task, TaskRole.ACTIVE) || isFree.test(task, TaskRole.ACTIVE),
                    "a task is active on one member at most",
                    task);
        }
        Map<Task, Integer> since = new TreeMap<>();
        for (Tasks tasks : List.of(assigned, revoking)) {
            for (Task task : tasks.in(TaskRole.ACTIVE)) {
                since.put(
                        task,
                        held.assigned().has(task, TaskRole.ACTIVE)
                                ? held.activeSince().get(task)
                                : epoch);
            }
        }
        int previousEpoch = epoch == held.epoch() ? held.previousEpoch() : held.epoch();
        return new HeldTasks(
                epoch, previousEpoch, revoking.isEmpty() && assigned.equals(target), assigned, revoking, since);
    }
}
