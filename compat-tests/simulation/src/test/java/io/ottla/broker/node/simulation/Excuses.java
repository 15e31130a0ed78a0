package io.ottla.broker.node.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The excuses that one run allows, and their uses. A run allows none unless it says so before its faults. */
final class Excuses {
    private final SimulatedCluster cluster;
    private final Set<Excuse> allowed = EnumSet.noneOf(Excuse.class);
    private final Map<Excuse, Integer> uses = new EnumMap<>(Excuse.class);

    private final List<String> steps = new ArrayList<>();
    private boolean sparesLastCopies;

    Excuses(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void allow(Excuse... excuses) {
        allowed.addAll(List.of(excuses));
    }

    /** Allows the losses that follow if faults take the last copy of a batch. With fsync, only damage can do that. */
    void allowLosses() {
        allow(Excuse.LOST_CONTROLLERS);
        allow(
                Excuse.LAST_COPY_DAMAGED,
                Excuse.OPERATOR_GIVES_UP,
                Excuse.UNPROVEN_HOLE,
                Excuse.TORN_TRANSACTION,
                Excuse.BLIND_ELECTION);
        if (!cluster.plan().has(ClusterPlan.Trait.FLUSHES)) {
            allow(Excuse.FORCED_ELECTION);
        }
        if (!cluster.plan().commitsOnDisk()) {
            allow(Excuse.NEVER_FLUSHED);
        }
    }

    /**
     * Keeps the faults from causing a loss that would need an excuse. Damage passes over a log that has the last safe copy
     * of a batch, and the kernel happens to write such a log back just before a power failure.
     */
    void spareLastCopies() {
        sparesLastCopies = true;
        allow(Excuse.LOST_CONTROLLERS);
        // Only committed batches are spared.
        allow(Excuse.UNPROVEN_HOLE);
        if (!cluster.plan().comparesLogs()) {
            // A copy is of no use to an election that does not look at it.
            allow(Excuse.BLIND_ELECTION, Excuse.TORN_TRANSACTION);
        }
    }

    boolean sparesLastCopies() {
        return sparesLastCopies;
    }

    boolean allows(Excuse excuse) {
        return allowed.contains(excuse);
    }

    /**
     * Counts a use, or fails the run if it does not allow the excuse.
     *
     * @param what names the records concerned. The caller must go on checking all others
     */
    void use(Excuse excuse, String what) {
        if (!allows(excuse)) {
            throw new AssertionError("the run does not allow " + excuse + ": " + what
                    + cluster.checks().describe());
        }
        cluster.log().trace("excused as " + excuse + ": " + what);
        uses.merge(excuse, 1, Integer::sum);
    }

    /** Counts a command that the manual demands of the operator after a fault. It excuses nothing. */
    void noteStep(String command) {
        cluster.log().trace("the operator runs " + command);
        steps.add(command);
    }

    List<String> steps() {
        return List.copyOf(steps);
    }

    Map<Excuse, Integer> uses() {
        return Collections.unmodifiableMap(uses);
    }
}
