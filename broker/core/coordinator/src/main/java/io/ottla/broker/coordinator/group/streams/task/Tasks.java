package io.ottla.broker.coordinator.group.streams.task;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Tasks of one member, each in one role. Immutable. */
public record Tasks(SortedMap<Task, TaskRole> roles) {
    public static final Tasks NONE = new Tasks(new TreeMap<>());

    public Tasks {
        roles = Collections.unmodifiableSortedMap(new TreeMap<>(roles));
    }

    /** Reads the three lists of a message or record. A task that is in several lists gets the first role. */
    public static <T> Tasks read(
            List<T> active,
            List<T> standby,
            List<T> warmup,
            Function<T, String> subtopologyId,
            Function<T, List<Integer>> partitions) {
        SortedMap<Task, TaskRole> roles = new TreeMap<>();
        BiConsumer<T, TaskRole> add = (entry, role) -> partitions
                .apply(entry)
                .forEach(partition -> roles.putIfAbsent(new Task(subtopologyId.apply(entry), partition), role));
        active.forEach(entry -> add.accept(entry, TaskRole.ACTIVE));
        standby.forEach(entry -> add.accept(entry, TaskRole.STANDBY));
        warmup.forEach(entry -> add.accept(entry, TaskRole.WARMUP));
        return new Tasks(roles);
    }

    /** Lists the tasks of one role as messages and records do: an entry for each subtopology, with its partitions. */
    public <T> List<T> list(TaskRole role, BiFunction<String, List<Integer>, T> entry) {
        Map<String, List<Integer>> partitions = new LinkedHashMap<>();
        for (Task task : in(role)) {
            partitions
                    .computeIfAbsent(task.subtopologyId(), id -> new ArrayList<>())
                    .add(task.partition());
        }
        return partitions.entrySet().stream()
                .map(each -> entry.apply(each.getKey(), each.getValue()))
                .toList();
    }

    public List<Task> in(TaskRole role) {
        return roles.entrySet().stream()
                .filter(each -> each.getValue() == role)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Counts the tasks, and the active ones twice. Each revocation lowers it. */
    public int extent() {
        return roles.size() + in(TaskRole.ACTIVE).size();
    }

    public boolean isEmpty() {
        return roles.isEmpty();
    }

    public boolean has(Task task) {
        return roles.containsKey(task);
    }

    public boolean has(Task task, TaskRole role) {
        return roles.get(task) == role;
    }

    /** Tells if each of the others is here, in the same role or as an active task. */
    public boolean covers(Tasks others) {
        return others.roles.entrySet().stream()
                .allMatch(each -> has(each.getKey(), each.getValue()) || has(each.getKey(), TaskRole.ACTIVE));
    }
}
