package io.ottla.broker.node.simulation;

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

    Excuses(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void allow(Excuse... excuses) {
        allowed.addAll(List.of(excuses));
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

    Map<Excuse, Integer> uses() {
        return Collections.unmodifiableMap(uses);
    }
}
