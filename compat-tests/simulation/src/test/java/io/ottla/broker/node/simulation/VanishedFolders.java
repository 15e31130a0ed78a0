package io.ottla.broker.node.simulation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Accidents in which folders lose their names under running nodes. The open files go on working. */
record VanishedFolders(SimulatedCluster cluster) {
    private static final int NOTICE_MS = 11_000;
    private static final int AFTER_RESTART_MS = 20_000;

    /** Causes one, and then follows the advice of {@code ottla status}. Returns the time until writes must go on. */
    int causeAny(SimulatedHost victim) {
        cluster.log().expectFindings();
        if (cluster.plan().has(ClusterPlan.Trait.SEVERAL_FOLDERS)
                && cluster.random().nextBoolean()) {
            unmount(victim, cluster.anyOf(cluster.plan().logDirs()));
        } else {
            remove(cluster.random().nextBoolean() ? List.of(victim) : cluster.hosts());
        }
        return AFTER_RESTART_MS;
    }

    /** Each node loses another partition, as far as there are enough. */
    private void remove(List<SimulatedHost> hosts) {
        List<CommittedRecords> logs = new ArrayList<>(cluster.checks().withKeyed());
        Collections.shuffle(logs, cluster.random());
        for (int i = 0; i < Math.min(hosts.size(), logs.size()); i++) {
            SimulatedHost host = hosts.get(i);
            Path folder =
                    host.process().orElseThrow().partition(logs.get(i).id).log().folder();
            cluster.checks()
                    .countLosses(
                            host,
                            Harm.DAMAGE,
                            "the removal of " + folder,
                            () -> host.files().delete(folder));
        }
        awaitHandover();
        for (SimulatedHost host : hosts) {
            host.process().orElseThrow().stop();
            cluster.runUntil(
                    "the node has stopped",
                    AFTER_RESTART_MS,
                    () -> host.process().isEmpty());
            host.start();
            cluster.runUntil("the node serves", AFTER_RESTART_MS, host.process().orElseThrow()::hasServed);
        }
    }

    private void unmount(SimulatedHost host, Path dir) {
        Path volume = dir.resolveSibling("unmounted");
        cluster.checks()
                .countLosses(
                        host,
                        Harm.DAMAGE,
                        "the unmounting of " + dir,
                        () -> host.files().unmount(dir, volume));
        awaitHandover();
        host.kill();
        host.files().mount(volume, dir);
        host.start();
    }

    private void awaitHandover() {
        cluster.runUntil(
                "no replica without a folder is in sync",
                NOTICE_MS,
                () -> cluster.checks().withKeyed().stream()
                        .allMatch(records -> cluster.metadata().of(records.id).isr().toList().stream()
                                .noneMatch(id -> records.files
                                        .segmentsOn(cluster.host(id))
                                        .isEmpty())));
        new SickDisks(cluster).writeFor(1);
    }
}
