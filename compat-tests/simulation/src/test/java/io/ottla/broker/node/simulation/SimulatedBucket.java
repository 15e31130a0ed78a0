package io.ottla.broker.node.simulation;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The objects that the nodes of a cluster share. Each node reaches them through a {@link SimulatedStore}. */
final class SimulatedBucket {
    private final NavigableMap<String, Content> objects = new TreeMap<>();
    private final Map<Integer, Long> downUntilMs = new HashMap<>();

    /** What each node sees in place of this bucket while it lacks the mount. */
    private final Map<Integer, SimulatedBucket> mountPoints = new HashMap<>();

    private final Set<Integer> unmounted = new HashSet<>();
    private List<Fault> faults = List.of();
    private long removals;
    private long lastArrivalMs;

    record Content(byte[] bytes, long modifiedMs) {}

    /** What may happen to a single call. */
    enum Fault {
        SLOW,
        REFUSED,
        /** A change takes effect, but the call fails. */
        ANSWER_LOST,
        /** The call fails, and its change takes effect later. */
        LATE,
        /** A body loses its end, without an error. */
        CUT,
        DAMAGED
    }

    /** The objects whose keys begin with {@code prefix}. */
    SortedMap<String, Content> below(String prefix) {
        return Collections.unmodifiableSortedMap(objects.subMap(prefix, prefix + Character.MAX_VALUE));
    }

    Optional<Content> find(String key) {
        return Optional.ofNullable(objects.get(key));
    }

    void put(String key, Content content) {
        objects.put(key, content);
    }

    void remove(String key) {
        objects.remove(key);
        removals++;
    }

    long removals() {
        return removals;
    }

    void expectChangeBy(long timeMs) {
        lastArrivalMs = Math.max(lastArrivalMs, timeMs);
    }

    /** The time by which all changes that were sent have arrived. */
    long lastArrivalMs() {
        return lastArrivalMs;
    }

    /** Makes all objects older. */
    void age(long ms) {
        objects.replaceAll((key, content) -> new Content(content.bytes(), content.modifiedMs() - ms));
    }

    void allow(List<Fault> kinds) {
        faults = kinds;
    }

    List<Fault> faults() {
        return faults;
    }

    void cutOff(int node, long untilMs) {
        downUntilMs.put(node, untilMs);
    }

    boolean isDownFor(int node, long nowMs) {
        return nowMs < downUntilMs.getOrDefault(node, 0L);
    }

    /** Unmounts the bucket on a node, or mounts it again. */
    void toggleMount(int node) {
        if (!unmounted.remove(node)) {
            unmounted.add(node);
        }
    }

    SimulatedBucket seenBy(int node) {
        return unmounted.contains(node) ? mountPoints.computeIfAbsent(node, first -> new SimulatedBucket()) : this;
    }

    void heal() {
        unmounted.clear();
        faults = List.of();
        downUntilMs.clear();
    }
}
