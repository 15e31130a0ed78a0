package io.ottla.broker.control.membership;

import io.ottla.broker.data.partition.ClusterView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells a broker whose disk hangs if others can do its work. Its own metadata cannot tell that alone: the same disk may
 * keep it stale, and it shows no other disk that hangs. So only brokers count that answer now. Owned by {@link HungDisks}.
 */
final class Successors {
    private static final long VALID_MS = 3_000;

    private final Map<Integer, Answer> answers = new HashMap<>();

    /** The share of this broker's partitions that others can serve. */
    enum Cover {
        NONE,
        /** Some partitions have another replica that could lead. */
        SOME,
        /** All partitions take writes without this broker. */
        ALL
    }

    private record Answer(Set<Integer> active, boolean isInDoubt, long heardMs) {}

    /** Notes which brokers are active according to another one, and whether that one is in doubt about its own disks. */
    void heard(int brokerId, Set<Integer> active, boolean isInDoubt, long steadyMs) {
        answers.put(brokerId, new Answer(active, isInDoubt, steadyMs));
    }

    /** True if this {@link #serving} broker has not shown that its disks respond. */
    boolean isInDoubt(int brokerId) {
        return answers.get(brokerId).isInDoubt();
    }

    /** The other brokers that answer, and count as active. */
    Set<Integer> serving(long steadyMs) {
        answers.entrySet()
                .removeIf(one -> steadyMs - one.getValue().heardMs() > VALID_MS
                        || !one.getValue().active().contains(one.getKey()));
        return new HashSet<>(answers.keySet());
    }

    /** True if one of these {@link #serving} brokers knows that the controller has fenced {@code self}. */
    boolean seeFenced(Set<Integer> brokers, int self) {
        return brokers.stream().anyMatch(id -> !answers.get(id).active().contains(self));
    }

    /** @param sound the other brokers that serve, and whose disks work */
    static Cover coverBy(Set<Integer> sound, ClusterView view) {
        boolean coversSome = false;
        boolean coversAll = !sound.isEmpty();
        for (ClusterView.Hosted each : view.hosted()) {
            int others = each.partition().isr().filter(sound::contains).size();
            int wanted = view.settingsOf(each.topic().name(), each.partition()).minInSyncReplicas();
            coversSome |= others > 0;
            coversAll &= others >= Math.min(wanted, each.partition().replicas().size());
        }
        if (coversAll) {
            return Cover.ALL;
        }
        return coversSome ? Cover.SOME : Cover.NONE;
    }
}
