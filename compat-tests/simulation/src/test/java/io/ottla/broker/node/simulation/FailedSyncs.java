package io.ottla.broker.node.simulation;

import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.disk.sim.Writeback;
import java.nio.file.Path;
import java.util.List;

/** Lets the kernel of a node drop pages that it cannot write, as when the store behind a thin volume is full. */
record FailedSyncs(SimulatedCluster cluster) {
    enum Kind {
        /** Each fsync fails, until the process ends or the cluster is healed. */
        LASTING,
        /** One writeback fails, and the next fsync of each file tells. */
        IN_BACKGROUND,
        /** The same, but another program takes the errors. Only the descriptors that were open still tell. */
        UNTOLD
    }

    void strike(SimulatedProcess node) {
        strike(node.host, anyKind(), anyFolder());
    }

    /** Only logs with flushes are protected from failures that no descriptor tells of. */
    Kind anyKind() {
        return cluster.anyOf(
                cluster.plan().has(ClusterPlan.Trait.FLUSHES)
                        ? List.of(Kind.values())
                        : List.of(Kind.LASTING, Kind.IN_BACKGROUND));
    }

    Path anyFolder() {
        return cluster.random().nextBoolean()
                ? StoredFiles.ROOT
                : cluster.anyOf(cluster.plan().logDirs());
    }

    void strike(SimulatedHost host, Kind kind, Path folder) {
        cluster.log().trace("node " + host.id + " drops pages in " + folder + ": " + kind);
        Writeback writeback = host.disk().writeback();
        writeback.failInBackground(folder);
        switch (kind) {
            case LASTING -> writeback.failSyncs(folder);
            case IN_BACKGROUND -> {}
            case UNTOLD -> writeback.takeErrors(folder);
        }
    }

    /** True if the node has taken a data folder offline for a failed fsync, so that an operator would restart it. */
    boolean needsRestart(SimulatedHost host) {
        return host.process().filter(SimulatedProcess::isServing).isPresent()
                && host.disk().writeback().hasToldFailure()
                && cluster.plan().logDirs().stream()
                        .anyMatch(dir -> FailedSyncMark.isSet(host.disk().bare(), dir));
    }
}
