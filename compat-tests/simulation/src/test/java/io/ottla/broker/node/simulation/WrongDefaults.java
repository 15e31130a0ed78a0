package io.ottla.broker.node.simulation;

import java.util.List;

/** Typing errors in the settings of one node, each of which would delete committed records. */
final class WrongDefaults {
    static final List<String> TYPOS =
            List.of("log.retention.ms=168", "log.retention.bytes=1", "log.cleanup.policy=compact");

    private WrongDefaults() {}

    /** Returns a fault that always strikes the same host, so that most nodes keep the right settings. */
    static Runnable fault(SimulatedCluster cluster) {
        // An earlier storm may have left its error.
        SimulatedHost host = cluster.hosts().stream()
                .filter(SimulatedHost::hasAddedSettings)
                .findFirst()
                .orElse(cluster.anyOf(cluster.hosts()));
        return () -> restart(host, cluster.random().nextInt(3) == 0 ? "" : cluster.anyOf(TYPOS));
    }

    static void restart(SimulatedHost host, String line) {
        host.kill();
        host.addToSettings(line);
        host.start();
    }

    /** The node follows with the error, and then leads. Consumers read all records again after that. */
    static void accident(SimulatedCluster cluster, SimulatedHost host) {
        restart(host, cluster.anyOf(TYPOS));
        for (int round = 0; round < 2; round++) {
            cluster.run(cluster.plan().pace().requestTimeoutMs + 1_000);
            cluster.metadata().partitions().forEach(id -> cluster.operator().prefer(id, host.id));
        }
        cluster.checks().all().forEach(cluster.clients()::readAgain);
    }
}
