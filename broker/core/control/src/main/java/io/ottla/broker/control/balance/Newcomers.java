package io.ottla.broker.control.balance;

import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.ImageDelta.ChangedPartition;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Knows which brokers are still to be filled. An empty broker may be new or drained, so the cluster's settings list the
 * brokers that are settled. The first list has all brokers. Owned by the {@link Filler}.
 */
final class Newcomers {
    static final String SETTLED_KEY = "ottla.balance.settled.brokers";

    /** With an id appended, the note of a drain. The command cannot change the list, whose value brokers hide. */
    static final String DRAINED_PREFIX = "ottla.balance.drained.";

    /** The brokers that have settled, until the list shows it. */
    private final Set<Integer> settled = new TreeSet<>();

    private ClusterImage image;

    Newcomers(ClusterImage image) {
        this.image = image;
    }

    /**
     * Notes a newer image. A broker that loses a replica is settled: filling takes none from it, so an operator has
     * taken over.
     *
     * @return the changed partitions; none while no broker is new, since the comparison reads all partitions
     */
    List<ChangedPartition> follow(ClusterImage newer) {
        List<ChangedPartition> found = unlisted().isEmpty()
                ? List.of()
                : ImageDelta.between(image, newer).changedPartitions();
        image = newer;
        for (var change : found) {
            settled.addAll(change.after().removingReplicas().toList());
            settled.addAll(change.before()
                    .replicas()
                    .filter(id -> !change.after().replicas().contains(id))
                    .toList());
        }
        unlisted().stream()
                .filter(id -> image.configs().ofCluster().containsKey(DRAINED_PREFIX + id))
                .forEach(settled::add);
        settled.retainAll(unlisted());
        return found;
    }

    void settle(Set<Integer> ids) {
        settled.addAll(ids);
    }

    /** The new brokers that can take replicas now. */
    Set<Integer> open() {
        Set<Integer> ids = pending();
        ids.removeIf(
                id -> !image.nodes().isActive(id) || !image.nodes().broker(id).hasUncordonedDirectory());
        return ids;
    }

    /** The changes that bring the list up to date, and remove the notes of drains. An unregistered broker drops out. */
    List<AlterableConfig> edits() {
        Set<Integer> ids = new TreeSet<>(image.nodes().brokers().keySet());
        ids.removeAll(pending());
        String wanted = ids.stream().map(String::valueOf).collect(Collectors.joining(","));
        List<AlterableConfig> edits = new ArrayList<>();
        if (!list().equals(Optional.of(wanted))) {
            edits.add(Configs.Edit.SET.of(SETTLED_KEY, wanted));
        }
        image.configs().ofCluster().keySet().stream()
                .filter(key -> key.startsWith(DRAINED_PREFIX))
                .forEach(key -> edits.add(Configs.Edit.DELETE.of(key, null)));
        return edits;
    }

    private Set<Integer> pending() {
        Set<Integer> ids = unlisted();
        ids.removeAll(settled);
        return ids;
    }

    private Set<Integer> unlisted() {
        Optional<List<String>> listed = list().map(text -> List.of(text.split("\\D+", -1)));
        Set<Integer> ids = new TreeSet<>(image.nodes().brokers().keySet());
        ids.removeIf(id -> listed.isEmpty() || listed.get().contains(id.toString()));
        return ids;
    }

    private Optional<String> list() {
        return Optional.ofNullable(image.configs().ofCluster().get(SETTLED_KEY));
    }
}
