package io.ottla.storage.disk.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One folder of a {@link SimulatedDisk}. Keeps the names that programs see, and the names that are on disk. Owned by
 * the simulated disk.
 */
final class Folder {
    /** The {@link Inode} or {@link Folder} of each name. */
    private final SortedMap<String, Object> names;

    private final SortedMap<String, Object> durable;

    /** The changes since the last {@link #force}, in order. The changes of an inner list reach the disk together. */
    private final List<List<Change>> pending = new ArrayList<>();

    private final UsedBytes used = new UsedBytes();

    /** @param node the file or folder that has the name from now on; empty when it is deleted */
    private record Change(String name, Optional<Object> node) {
        void applyTo(Map<String, Object> names) {
            node.ifPresentOrElse(present -> names.put(name, present), () -> names.remove(name));
        }
    }

    /** @param order equates the names that lead to the same file */
    Folder(Comparator<? super String> order) {
        this(new TreeMap<>(order));
    }

    /** A new folder with the same rules for names. */
    Folder emptyLikeThis() {
        return new Folder(names.comparator());
    }

    private Folder(SortedMap<String, Object> names) {
        this.names = names;
        this.durable = new TreeMap<>(names);
        names.values().forEach(node -> usedBy(node).countIn(used));
    }

    Optional<Object> find(String name) {
        return Optional.ofNullable(names.get(name));
    }

    List<String> list() {
        String[] sorted = names.keySet().toArray(String[]::new);
        Arrays.sort(sorted);
        return List.of(sorted);
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** True for an open file, and for a folder with one at any depth. */
    static boolean isInUse(Object node) {
        return node instanceof Folder folder
                ? folder.names.values().stream().anyMatch(Folder::isInUse)
                : ((Inode) node).isOpen();
    }

    void put(String name, Object node) {
        change(List.of(new Change(name, Optional.of(node))));
    }

    void remove(String name) {
        change(List.of(new Change(name, Optional.empty())));
    }

    /**
     * A rename into another folder reaches the disk at once, with all earlier changes of both. On a file system with a
     * journal, a power failure could also undo it, but never half of it.
     */
    void rename(String from, Folder target, String to) {
        if (target == this) {
            change(List.of(new Change(to, find(from)), new Change(from, Optional.empty())));
            return;
        }
        Object node = find(from).orElseThrow();
        remove(from);
        target.put(to, node);
        force();
        target.force();
    }

    void force() {
        pending.forEach(step -> step.forEach(change -> change.applyTo(durable)));
        pending.clear();
    }

    /** The folder after the process was killed. A power failure can still undo what was not forced before. */
    Folder afterKill() {
        return copy(new IdentityHashMap<>());
    }

    /**
     * @param copies the copies made so far. A file with several names must be copied only once
     */
    private Folder copy(IdentityHashMap<Object, Object> copies) {
        Folder copy = emptyLikeThis();
        names.forEach((name, node) -> copy.names.put(name, copyOf(node, copies)));
        copy.names.values().forEach(node -> usedBy(node).countIn(copy.used));
        durable.forEach((name, node) -> copy.durable.put(name, copyOf(node, copies)));
        for (List<Change> step : pending) {
            copy.pending.add(step.stream()
                    .map(change -> new Change(change.name(), change.node().map(node -> copyOf(node, copies))))
                    .toList());
        }
        return copy;
    }

    private static Object copyOf(Object node, IdentityHashMap<Object, Object> copies) {
        Object known = copies.get(node);
        if (known == null) {
            known = node instanceof Folder folder ? folder.copy(copies) : ((Inode) node).afterKill();
            copies.put(node, known);
        }
        return known;
    }

    /** The folder after a power failure. A random number of pending changes have reached the disk, the oldest first. */
    Folder afterPowerLoss(Random random) {
        SortedMap<String, Object> remaining = new TreeMap<>(durable);
        int written = random.nextInt(pending.size() + 1);
        pending.subList(0, written).forEach(step -> step.forEach(change -> change.applyTo(remaining)));
        SortedMap<String, Object> survivors = new TreeMap<>(names.comparator());
        remaining.forEach((name, node) -> survivors.put(
                name,
                switch (node) {
                    case Folder folder -> folder.afterPowerLoss(random);
                    case Inode inode -> inode.afterPowerLoss(random);
                    default -> throw new IllegalStateException("neither file nor folder: " + name);
                }));
        return new Folder(survivors);
    }

    /** The files at any depth. */
    Stream<Inode> files() {
        return names.values().stream()
                .flatMap(node -> node instanceof Folder folder ? folder.files() : Stream.of((Inode) node));
    }

    long sizeBytes() {
        return used.bytes();
    }

    private static UsedBytes usedBy(Object node) {
        return node instanceof Folder folder ? folder.used : ((Inode) node).used;
    }

    private void change(List<Change> step) {
        step.forEach(
                change -> find(change.name()).ifPresent(node -> usedBy(node).leave()));
        step.forEach(change -> change.applyTo(names));
        step.forEach(
                change -> find(change.name()).ifPresent(node -> usedBy(node).countIn(used)));
        pending.add(step);
    }
}
