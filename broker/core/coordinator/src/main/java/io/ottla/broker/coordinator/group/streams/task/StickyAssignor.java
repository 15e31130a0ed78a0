package io.ottla.broker.coordinator.group.streams.task;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Shares out the tasks of a group. The members' numbers of active tasks differ by one at most, and no process gets two
 * copies of a task. Within these rules, a task goes where its state is: to its last owner, else to a process that has
 * it as a standby or on its disk. The other tasks go to the process with the fewest tasks for each member.
 */
public final class StickyAssignor {
    public static final String NAME = "sticky";

    /** In this order, a member that has to give up tasks keeps some of each subtopology. */
    private static final Comparator<Task> BY_PARTITION =
            Comparator.comparingInt(Task::partition).thenComparing(Task::subtopologyId);

    private final List<Share> shares = new ArrayList<>();
    private final TreeSet<Instance> byLoad =
            new TreeSet<>(Comparator.comparingDouble(Instance::load).thenComparing(instance -> instance.processId));
    /** The members that have the state of each task, the freshest state first. */
    private final Map<Task, List<Share>> keepers = new HashMap<>();

    /** The number of tasks that each member may get. */
    private int evenCount;
    /** The number of members that may still get one task more. */
    private int extras;

    /**
     * A member, as the assignor sees it.
     *
     * @param processId the same for all threads of one instance of the application, which share their state on disk
     * @param previous the member's last target
     * @param offsets the tasks whose state the member has, each with the sum of its changelog offsets
     */
    public record Candidate(String memberId, String processId, Tasks previous, Map<Task, Long> offsets) {}

    private StickyAssignor(List<Candidate> members) {
        Map<String, Instance> instances = new TreeMap<>();
        for (Candidate member : members) {
            Share share = new Share(member, instances.computeIfAbsent(member.processId(), Instance::new));
            shares.add(share);
            share.instance.shares.add(share);
            Stream.concat(member.previous().roles().keySet().stream(), member.offsets().keySet().stream())
                    .distinct()
                    .forEach(task -> keepers.computeIfAbsent(task, unknown -> new ArrayList<>())
                            .add(share));
        }
        byLoad.addAll(instances.values());
        keepers.forEach((task, some) -> some.sort(Comparator.comparing(share -> share.member, freshestFirst(task))));
    }

    private static Comparator<Candidate> freshestFirst(Task task) {
        return Comparator.comparing((Candidate member) -> member.previous().has(task, TaskRole.ACTIVE))
                .thenComparing(member -> member.previous().has(task))
                .thenComparingLong(member -> member.offsets().getOrDefault(task, 0L))
                .reversed();
    }

    /**
     * Returns the target of each member, by its id.
     *
     * @param members at least one
     * @param standbys the number of standbys that a task needs. It gets fewer if there are too few processes
     */
    public static SortedMap<String, Tasks> assign(
            List<Candidate> members, List<Task> tasks, ToIntFunction<Task> standbys) {
        StickyAssignor assignor = new StickyAssignor(members);
        int standbysMax = assignor.byLoad.size() - 1;
        List<Task> copies = new ArrayList<>();
        tasks.forEach(
                task -> copies.addAll(Collections.nCopies(Math.min(standbys.applyAsInt(task), standbysMax), task)));
        assignor.place(tasks, TaskRole.ACTIVE);
        assignor.place(copies, TaskRole.STANDBY);
        SortedMap<String, Tasks> targets = new TreeMap<>();
        assignor.shares.forEach(share -> targets.put(share.member.memberId(), new Tasks(share.tasks)));
        return targets;
    }

    private void place(List<Task> tasks, TaskRole role) {
        int total = tasks.size() + shares.stream().mapToInt(Share::size).sum();
        evenCount = total / shares.size();
        extras = total % shares.size()
                - (int) shares.stream()
                        .filter(share -> share.size() > evenCount)
                        .count();
        List<Task> left = tasks.stream().sorted(BY_PARTITION).toList();
        left = offer(
                left,
                role,
                task -> keepersOf(task).filter(share -> share.member.previous().has(task, role)));
        left = offer(left, role, this::keepersOf);
        left = offer(left, role, task -> keepersOf(task).map(share -> share.instance.leastBusy()));
        left = offer(
                left.stream().sorted().toList(), role, task -> byLoad.stream().map(Instance::leastBusy));
        // Only standbys can be left: each process with room has a copy already.
        for (Task task : left) {
            Instance lacking = byLoad.stream()
                    .filter(instance -> !instance.tasks.contains(task))
                    .findFirst()
                    .orElseThrow();
            give(task, role, lacking.leastBusy());
        }
    }

    private Stream<Share> keepersOf(Task task) {
        return keepers.getOrDefault(task, List.of()).stream();
    }

    /** Gives each task to the first of its takers that has room for it. Returns the tasks that are left. */
    private List<Task> offer(List<Task> tasks, TaskRole role, Function<Task, Stream<Share>> takers) {
        List<Task> left = new ArrayList<>();
        for (Task task : tasks) {
            takers.apply(task)
                    .filter(share -> hasRoom(share) && !share.instance.tasks.contains(task))
                    .findFirst()
                    .ifPresentOrElse(share -> give(task, role, share), () -> left.add(task));
        }
        return left;
    }

    private boolean hasRoom(Share share) {
        return share.size() < evenCount || (share.size() == evenCount && extras > 0);
    }

    private void give(Task task, TaskRole role, Share share) {
        if (share.size() >= evenCount) {
            extras--;
        }
        share.tasks.put(task, role);
        byLoad.remove(share.instance);
        share.instance.tasks.add(task);
        byLoad.add(share.instance);
    }

    /** The tasks that a member has got so far. */
    private static final class Share {
        private final Candidate member;
        private final Instance instance;
        private final SortedMap<Task, TaskRole> tasks = new TreeMap<>();

        Share(Candidate member, Instance instance) {
            this.member = member;
            this.instance = instance;
        }

        int size() {
            return tasks.size();
        }
    }

    /** One process of the application, and the tasks that its members have got so far. */
    private static final class Instance {
        private final String processId;
        private final List<Share> shares = new ArrayList<>();
        private final Set<Task> tasks = new HashSet<>();

        Instance(String processId) {
            this.processId = processId;
        }

        double load() {
            return (double) tasks.size() / shares.size();
        }

        Share leastBusy() {
            return Collections.min(shares, Comparator.comparingInt(Share::size));
        }
    }
}
