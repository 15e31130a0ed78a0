package io.ottla.broker.data.follow;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** In the simulation, disturbs the {@link SimulatedCluster} at random. An instance serves one run. */
final class ClusterFaults {
    private static final int PAUSE_MAX_MS = 700;
    private static final int CONTROLLER_MAX_MS = 400;
    private static final int CLOCK_MAX_MS = 2_000;

    private final SimulatedCluster cluster;
    private final SimulatedNetwork network;
    private final Random random;
    private final ElectionFaults elections;

    ClusterFaults(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.network = cluster.network();
        this.random = cluster.random();
        this.elections = new ElectionFaults(cluster);
    }

    /** Causes a random fault, or none. */
    void strike() {
        Optional<SimulatedMember> any = cluster.anyRunning();
        switch (random.nextInt(160)) {
            case 0 -> any.ifPresent(member -> end(member, false));
            case 1 -> any.ifPresent(member -> end(member, mayLosePower(member)));
            case 2 ->
                any.ifPresent(
                        member -> member.broker.disk.crashIn(member.broker.disk.operations() + 1 + random.nextInt(10)));
            case 3 -> any.ifPresent(member -> member.pause(random.nextInt(PAUSE_MAX_MS)));
            case 4 -> any.ifPresent(member -> member.slowDisk(random.nextInt(PAUSE_MAX_MS)));
            case 5 -> any.ifPresent(member -> member.slowMetadata(random.nextInt(PAUSE_MAX_MS)));
            case 6 -> any.ifPresent(member -> member.broker.leaveRoomFor(random.nextInt(300)));
            case 7 -> any.ifPresent(member -> member.broker.disk.limitSpace(Long.MAX_VALUE));
            case 8 -> cutOneWay();
            case 9 -> isolate();
            case 10, 11, 12 -> network.mend();
            case 13, 14, 15, 16 -> cluster.brokers().forEach(cluster::start);
            case 17 -> createAgain();
            case 18, 19 -> elections.elect();
            case 20, 21 -> elections.electForAMoment();
            case 22 -> elections.reassign();
            case 23 -> any.ifPresent(SimulatedMember::leave);
            case 24 -> any.ifPresent(SimulatedMember::failDir);
            case 25 -> failAtOnce();
            case 26, 27 -> changeController();
            case 28 -> any.ifPresent(member -> member.setClockBack(random.nextInt(2 * CLOCK_MAX_MS) - CLOCK_MAX_MS));
            case 29, 30, 31 -> any.ifPresent(SimulatedMember::moveReplicas);
            case 32 -> any.ifPresent(ClusterFaults::failDuringMoves);
            default -> {}
        }
    }

    private static void failDuringMoves(SimulatedMember member) {
        member.moveReplicas();
        member.failDir();
    }

    private void end(SimulatedMember member, boolean losesPower) {
        cluster.end(member, losesPower);
        if (losesPower && !cluster.flushes()) {
            // Other brokers must lead at once, since this broker may have lost acknowledged records.
            cluster.controller().fence(member.id);
        }
        if (random.nextBoolean()) {
            cluster.start(member.id);
        }
    }

    /**
     * Tells if all acknowledged records survive a power failure of this broker. They do if brokers force all records to
     * disk. Otherwise, each partition needs another in-sync replica, and a controller that can elect it.
     */
    private boolean mayLosePower(SimulatedMember member) {
        if (cluster.flushes() || cluster.controller().isCutOff()) {
            return cluster.flushes();
        }
        for (TopicImage topic : cluster.controller().image().topics().all()) {
            for (PartitionRegistration partition : topic.partitions().values()) {
                if (partition.isr().without(member.id).isEmpty()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Moves a partition away while its leader shuts down and loses a data folder. */
    private void failAtOnce() {
        cluster.running(elections.reassign()).ifPresent(leader -> {
            leader.failDir();
            leader.leave();
        });
    }

    /** Cuts the controller off. It goes on deciding until another one takes over. */
    private void changeController() {
        cluster.controller().cutOff();
        network.later(random.nextInt(CONTROLLER_MAX_MS), cluster.controller()::takeOver);
    }

    private int anyAddress() {
        List<Integer> all = new ArrayList<>(cluster.brokers());
        all.add(SimulatedNetwork.CONTROLLER);
        return all.get(random.nextInt(all.size()));
    }

    private void cutOneWay() {
        network.cut(anyAddress(), anyAddress());
    }

    /** Cuts a broker or the controller off from the other nodes. Each client can reach only one of the two sides. */
    private void isolate() {
        List<Integer> side = new ArrayList<>();
        List<Integer> others = new ArrayList<>(cluster.brokers());
        others.add(SimulatedNetwork.CONTROLLER);
        int alone = others.get(random.nextInt(others.size()));
        others.removeIf(address -> address == alone);
        side.add(alone);
        cluster.clients().forEach(client -> (random.nextBoolean() ? side : others).add(client));
        network.separate(side, others);
    }

    /** Deletes a topic and creates it again. Each new partition needs at least one active broker. */
    private void createAgain() {
        long away = cluster.brokers().stream()
                .filter(id -> !cluster.controller().image().nodes().isActive(id))
                .count();
        if (away < SimulatedCluster.REPLICAS && !cluster.controller().isCutOff()) {
            cluster.createAgain();
        }
    }
}
