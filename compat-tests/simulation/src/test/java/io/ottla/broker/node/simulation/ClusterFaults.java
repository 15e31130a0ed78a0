package io.ottla.broker.node.simulation;

import io.ottla.broker.data.logs.ReplicaMoves;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Disturbs a {@link SimulatedCluster} at random, with many faults at once. An instance serves one run. */
final class ClusterFaults {
    private static final int PAUSE_MAX_MS = 700;
    private static final int CLOCK_MAX_MS = 2_000;

    /** The chance of a fault in a step is its weight divided by this. */
    private static final int ALL_WEIGHTS = 200;

    /** So rarely does a fault strike all nodes, or all partitions, at once. */
    private static final int SHARED_ONE_IN = 6;

    private final SimulatedCluster cluster;
    private final SimulatedNetwork network;
    private final RandomGenerator random;
    private final ElectionFaults elections;
    private final DiskFaults disks;
    private final List<Runnable> faults = new ArrayList<>();

    /** The worst that the faults may do. */
    enum Severity {
        /** All committed records survive. */
        DISRUPTIVE,
        /** Committed records and whole topics may be destroyed. */
        DESTRUCTIVE
    }

    ClusterFaults(SimulatedCluster cluster, Severity severity) {
        this.cluster = cluster;
        this.network = cluster.network();
        this.random = cluster.random();
        this.elections = new ElectionFaults(cluster);
        this.disks = new DiskFaults(cluster);
        network.becomeLossy();
        faults.addAll(Collections.nCopies(5, network::mend));
        faults.addAll(Collections.nCopies(8, () -> cluster.hosts().forEach(SimulatedHost::start)));
        faults.add(() -> oneOrAll(cluster.hosts()).forEach(host -> host.disk().limitSpace(Long.MAX_VALUE)));
        addFaultsOfProcesses();
        if (severity == Severity.DESTRUCTIVE
                || (cluster.plan().commitsOnDisk() && cluster.plan().comparesLogs())
                || cluster.plan().has(ClusterPlan.Trait.FLUSHES)) {
            addPowerFailures();
        }
        addFaultsOfDisks(severity);
        addFaultsOfTheCluster(severity);
    }

    private void addFaultsOfProcesses() {
        onNode(1, "a kill", node -> end(node.host, SimulatedHost::kill));
        onNode(1, "a stop", SimulatedProcess::stop);
        onNode(1, "a crash soon", node -> node.disk().crashIn(node.disk().operations() + 1 + random.nextInt(30)));
        onNode(1, "a pause", node -> node.pause(random.nextInt(PAUSE_MAX_MS)));
        onNode(1, "slow metadata", node -> node.threads().slowMetadata(random.nextInt(PAUSE_MAX_MS)));
        onNode(1, "a set clock", node -> node.setClockBack(random.nextInt(-CLOCK_MAX_MS, CLOCK_MAX_MS)));
        add(1, HostClock.fault(cluster));
        add(1, WrongDefaults.fault(cluster));
    }

    private void addPowerFailures() {
        onNode(1, "a power failure", node -> end(node.host, SimulatedHost::losePower));
        add(
                1,
                () -> cluster.hosts().stream()
                        .filter(any -> random.nextInt(3) > 0)
                        .forEach(host -> end(host, SimulatedHost::losePower)));
    }

    private void addFaultsOfDisks(Severity severity) {
        onNode(1, "a slow disk", node -> node.threads().slowDisk(random.nextInt(PAUSE_MAX_MS)));
        onNode(1, "slow syncs or reads", new SickDisks(cluster)::strike);
        onNode(1, "a hanging shard", node -> node.threads().hangShard(random.nextInt(PAUSE_MAX_MS)));
        onNode(
                1,
                "a full disk",
                node -> node.disk().leaveRoomFor(random.nextInt(random.nextBoolean() ? 300 : 300_000)));
        onNode(1, "no free file", node -> node.host.fileLimit.spendFor(random.nextInt(PAUSE_MAX_MS)));
        onNode(1, "a failing folder", this::failDir);
        onNode(1, "a failed fsync", new FailedSyncs(cluster)::strike);
        onNode(3, "moves", this::moveReplicas);
        onNode(1, "moves", node -> {
            moveReplicas(node);
            failDir(node);
        });
        if (severity == Severity.DESTRUCTIVE) {
            onHost(2, disks::backUp);
            onHost(
                    6,
                    victim -> end(victim, host -> {
                        host.kill();
                        disks.strike(host);
                    }));
        }
    }

    private void addFaultsOfTheCluster(Severity severity) {
        add(1, () -> network.cut(cluster.anyOf(addressesOfNodes()), cluster.anyOf(addressesOfNodes())));
        if (cluster.plan().nodes() > 1) {
            onHost(2, new LinkFaults(cluster)::strike);
            add(2, cluster.flips()::strike);
        }
        onNode(1, "isolation", node -> isolate(random.nextBoolean() ? List.of(node.id) : List.of(node.id, -node.id)));
        // The controller goes on deciding until it notices.
        add(2, () -> cluster.operator().activeController().ifPresent(node -> isolate(List.of(-node.id))));
        if (severity == Severity.DESTRUCTIVE) {
            add(1, this::createAgain);
            onPartition(1, new MoveFaults(cluster)::moveToDamaged);
            onPartition(1, new MoveFaults(cluster)::moveAndLosePower);
            add(1, new CarelessRequests(cluster)::sendAny);
        }
        onPartition(2, elections::elect);
        onPartition(2, elections::electForAMoment);
        onPartition(1, elections::reassign);
        onPartition(1, this::failAtOnce);
        if (cluster.excuses().allows(Excuse.FORCED_ELECTION)) {
            add(1, () -> elections.electByHand(cluster.hosts()));
        }
    }

    /** Each run has only some kinds of faults. With all at once, the cluster would hardly ever work. */
    void add(int weight, Runnable fault) {
        if (random.nextBoolean()) {
            faults.addAll(Collections.nCopies(weight, fault));
        }
    }

    private <T> List<T> oneOrAll(List<T> victims) {
        return random.nextInt(SHARED_ONE_IN) == 0 ? victims : List.of(cluster.anyOf(victims));
    }

    private void onHost(int weight, Consumer<SimulatedHost> fault) {
        add(weight, () -> oneOrAll(cluster.hosts()).forEach(fault));
    }

    private void onNode(int weight, String what, Consumer<SimulatedProcess> fault) {
        add(
                weight,
                () -> oneOrAll(cluster.hosts()).stream()
                        .flatMap(host -> host.process().stream())
                        .forEach(node -> {
                            cluster.log().trace("node " + node.id + " gets " + what);
                            fault.accept(node);
                            node.wake();
                        }));
    }

    private void onPartition(int weight, Consumer<PartitionId> fault) {
        add(weight, () -> {
            if (!cluster.metadata().partitions().isEmpty()) {
                oneOrAll(cluster.metadata().partitions()).forEach(fault);
            }
        });
    }

    /** Causes a random fault, or none. */
    void strike() {
        int drawn = random.nextInt(ALL_WEIGHTS);
        if (drawn < faults.size()) {
            faults.get(drawn).run();
        }
    }

    private void end(SimulatedHost host, Consumer<SimulatedHost> how) {
        how.accept(host);
        if (random.nextBoolean()) {
            host.start();
        }
    }

    private void failDir(SimulatedProcess node) {
        node.host.failDir(cluster.anyOf(cluster.plan().logDirs()));
    }

    /** Orders each replica to a random data folder. Some replicas are there already. */
    private void moveReplicas(SimulatedProcess node) {
        if (node.isServing()) {
            List<ReplicaMoves.Order> orders = cluster.metadata().partitions().stream()
                    .map(id -> new ReplicaMoves.Order(
                            id.name(), cluster.anyOf(cluster.plan().logDirs()).toString()))
                    .toList();
            node.service().orElseThrow().moves().order(orders, codes -> {});
        }
    }

    /** Moves a partition away while its leader shuts down and loses a data folder. */
    private void failAtOnce(PartitionId id) {
        elections.reassign(id);
        cluster.running(cluster.metadata().of(id).leader()).ifPresent(leader -> {
            failDir(leader);
            leader.stop();
        });
    }

    private List<Integer> addressesOfNodes() {
        return cluster.brokers().stream().flatMap(id -> Stream.of(id, -id)).toList();
    }

    /** Cuts these addresses off from the other nodes. Each client can reach only one of the two sides. */
    private void isolate(List<Integer> alone) {
        cluster.log().trace("the network cuts off " + alone);
        List<Integer> side = new ArrayList<>(alone);
        List<Integer> others = new ArrayList<>(addressesOfNodes());
        others.removeAll(alone);
        if (alone.getFirst() > 0) {
            cluster.clients().addresses().forEach(client -> (random.nextBoolean() ? side : others).add(client));
        }
        network.separate(side, others);
    }

    private void createAgain() {
        cluster.operator().deleteTopic(ClusterClients.PLAIN);
        cluster.operator().createTopic(ClusterClients.PLAIN, 1 + random.nextInt(2));
    }
}
