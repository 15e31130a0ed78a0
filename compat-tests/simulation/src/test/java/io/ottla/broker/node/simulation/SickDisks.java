package io.ottla.broker.node.simulation;

import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import java.nio.file.Path;
import java.util.List;

/** Faults in which syncs or reads are slow or hang, while writes to the page cache go on. */
record SickDisks(SimulatedCluster cluster) {
    static final int HANG_MS = 3_600_000;
    static final int HANDOVER_MS = 45_000;
    private static final int PAUSE_MAX_MS = 3_000;
    private static final int STALL_MS = 40_000;
    private static final int AFTERMATH_MS = 10_000;
    private static final int BRIEF_MAX_MS = 700;

    /** Lets each such call below {@code dir} take this long. */
    void delay(SimulatedProcess node, Operation operation, Path dir, long ms) {
        cluster.log().trace("node " + node.id + " needs " + ms + " ms for each " + operation + " in " + dir);
        cluster.log().expectFindings();
        node.threads().speed.set(operation, dir, ms);
    }

    void delayAll(Operation operation, long ms) {
        cluster.running().forEach(node -> delay(node, operation, StoredFiles.ROOT, ms));
    }

    void heal() {
        cluster.running().forEach(SimulatedProcess::heal);
    }

    /** For a storm: delays the syncs or reads of a node for a moment. That is too short to count as a hang. */
    void strike(SimulatedProcess node) {
        Operation operation = cluster.anyOf(List.of(Operation.FORCE, Operation.FORCE, Operation.READ));
        Path dir = cluster.random().nextBoolean()
                ? StoredFiles.ROOT
                : cluster.anyOf(cluster.plan().logDirs());
        int lastsMs = cluster.random().nextInt(BRIEF_MAX_MS);
        DiskSpeed speed = node.threads().speed;
        speed.set(operation, dir, cluster.anyOf(List.of(lastsMs, lastsMs / 10)));
        cluster.network().later(lastsMs, () -> speed.set(operation, dir, 0));
    }

    /** Syncs hang on all nodes, as on shared storage. Only producers that wait for syncs may notice that. */
    int stallEverywhere() {
        delayAll(Operation.FORCE, HANG_MS);
        if (cluster.plan().commitsOnDisk()) {
            cluster.run(STALL_MS);
            heal();
            return AFTERMATH_MS;
        }
        writeFor(STALL_MS);
        heal();
        writeFor(AFTERMATH_MS);
        return PAUSE_MAX_MS;
    }

    /** Fails if a producer pauses for long. */
    void writeFor(long ms) {
        long endMs = cluster.network().nowMs() + ms;
        while (cluster.network().nowMs() < endMs) {
            cluster.runUntil("writes go on", PAUSE_MAX_MS, cluster.clients().progress(SimulatedWriter.class));
            cluster.step(cluster.plan().pace().stepMs);
        }
    }

    /** The syncs of one data folder take seconds, or hang. Returns the time within which writes must go on. */
    int slowSyncs(SimulatedHost victim) {
        long syncMs = cluster.anyOf(List.of(2_000, 3_000, HANG_MS));
        delay(
                victim.process().orElseThrow(),
                Operation.FORCE,
                cluster.anyOf(cluster.plan().logDirs()),
                syncMs);
        cluster.run(HANDOVER_MS - PAUSE_MAX_MS);
        return PAUSE_MAX_MS;
    }
}
