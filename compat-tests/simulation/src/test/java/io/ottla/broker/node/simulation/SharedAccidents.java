package io.ottla.broker.node.simulation;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * The {@link Accidents} of one node, on all nodes at once. No node can take over then, so writes may pause while the
 * fault lasts. They must go on soon after its end.
 */
record SharedAccidents(SimulatedCluster cluster, DiskFaults disks) {
    private static final int LASTS_MAX_MS = 40_000;
    private static final int AFTER_END_MS = 20_000;

    /** A fetch whose outcome is lost takes its timeout of 30 s. */
    private static final int AFTER_LOST_CALL_MS = 30_000 + AFTER_END_MS;

    /** Causes one of them, and returns the time until writes must go on. */
    int causeAny() {
        LinkFaults links = new LinkFaults(cluster);
        return cluster.anyOf(List.<IntSupplier>of(
                        () -> passing("a pause", AFTER_END_MS, node -> node.pause(LASTS_MAX_MS)),
                        () -> passing("a blocked port", AFTER_LOST_CALL_MS, node -> links.blockPort(node.id)),
                        () -> passing("a wrong MTU", AFTER_LOST_CALL_MS, node -> {
                            cluster.clients().padBatches(LinkFaults.MTU);
                            links.dropAnyLargePackets(node.id);
                        }),
                        () -> passing(
                                "a full disk", AFTER_END_MS, node -> node.disk().leaveRoomFor(0)),
                        () -> passing(
                                "no free file", AFTER_LOST_CALL_MS, node -> node.host.fileLimit.spendFor(LASTS_MAX_MS)),
                        () -> passing(
                                "a hanging shard",
                                AFTER_END_MS,
                                node -> node.threads().hangShard(LASTS_MAX_MS)),
                        () -> passing("crawling disks", AFTER_END_MS, this::crawl),
                        () -> Shortages.slowReadersOfAll(cluster),
                        () -> Shortages.leakedConnectionsOfAll(cluster),
                        this::mistype,
                        () -> passing("a wrong clock", AFTER_END_MS, SharedAccidents::setClock),
                        () -> damage(() -> cluster.hosts().forEach(disks::flipBit)),
                        () -> damage(() -> cluster.hosts().forEach(disks::cutTail)),
                        () -> damage(() -> cluster.hosts().forEach(disks::restore))))
                .getAsInt();
    }

    int damageOneBatch() {
        return damage(disks::damageOneBatchEverywhere);
    }

    /** Only one clock is ahead, since data expires if most are. */
    private static void setClock(SimulatedProcess node) {
        node.host.clock.setOffBy(node.id == 1 ? HostClock.YEAR_MS : -HostClock.BEHIND_MS / node.id);
    }

    private int passing(String what, int withinMs, Consumer<SimulatedProcess> fault) {
        cluster.log().trace("all nodes get " + what);
        cluster.log().expectFindings();
        cluster.running().forEach(fault);
        cluster.run(cluster.random().nextInt(LASTS_MAX_MS));
        cluster.network().heal();
        cluster.hosts().forEach(SimulatedHost::heal);
        cluster.hosts().forEach(SimulatedHost::start);
        return withinMs;
    }

    private void crawl(SimulatedProcess node) {
        cluster.plan()
                .logDirs()
                .forEach(dir -> node.threads().speed.set(dir, cluster.random().nextInt(2_000, 3_000)));
    }

    /** Each node gets another error. The same one on most nodes would be a valid change of the default. */
    private int mistype() {
        cluster.hosts().forEach(host -> WrongDefaults.restart(host, WrongDefaults.TYPOS.get(host.id - 1)));
        cluster.run(AFTER_END_MS / 2);
        return AFTER_END_MS;
    }

    private int damage(Runnable fault) {
        cluster.hosts().forEach(SimulatedHost::kill);
        fault.run();
        cluster.hosts().forEach(SimulatedHost::start);
        return AFTER_END_MS;
    }
}
