package io.ottla.broker.node.simulation;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Adds the faults that concern tiered storage to the {@link ClusterFaults}. An instance serves one run. */
final class TieredFaults {
    private static final int OUTAGE_MAX_MS = 1_500;

    private final TieredCluster tiered;
    private final SimulatedCluster cluster;
    private final RandomGenerator random;
    private final ClusterFaults faults;
    private final DiskFaults disks;

    TieredFaults(TieredCluster tiered) {
        this.tiered = tiered;
        cluster = tiered.cluster;
        random = cluster.random();
        disks = new DiskFaults(cluster);
        faults = new ClusterFaults(cluster, ClusterFaults.Severity.DISRUPTIVE);
        cluster.hosts().forEach(host -> host.afterEachPowerFailure(() -> cutAtHoles(host)));
        cluster.bucket()
                .allow(Stream.of(SimulatedBucket.Fault.values())
                        .filter(any -> random.nextBoolean())
                        .toList());
        faults.add(1, this::cutOffBucket);
        faults.add(1, this::deleteRecords);
        faults.add(2, () -> destroy(this::emptyDisk));
        faults.add(2, () -> destroy(SimulatedHost::losePower));
        if (random.nextBoolean()) {
            faults.add(3, this::toggleMount);
        }
        switch (random.nextInt(3)) {
            case 0 -> faults.add(1, this::createAgain);
            case 1 -> faults.add(4, this::turnOffOrOn);
            default -> faults.add(2, this::changePrefix);
        }
        if (tiered.plan.isDestructive()) {
            faults.add(6, this::electUncleanly);
        }
    }

    void strike() {
        faults.strike();
    }

    private void cutOffBucket() {
        long untilMs = cluster.network().nowMs() + random.nextInt(OUTAGE_MAX_MS);
        List<Integer> nodes = random.nextBoolean() ? cluster.brokers() : List.of(cluster.anyOf(cluster.brokers()));
        cluster.log().trace("the bucket is down for " + nodes + " until " + untilMs);
        nodes.forEach(node -> cluster.bucket().cutOff(node, untilMs));
    }

    private void toggleMount() {
        int node = cluster.anyOf(cluster.brokers());
        cluster.log().trace("the store's mount comes or goes on " + node);
        cluster.bucket().toggleMount(node);
    }

    private void deleteRecords() {
        for (TieredHistory history : tiered.partitions()) {
            history.replicas().stream().filter(UntieredLog::leads).forEach(leader -> {
                long offset = random.nextLong(leader.log.highWatermark() + 1);
                cluster.log().trace("records before " + offset + " are to be deleted: " + leader);
                history.starts.request(offset);
                new TieredWrites(leader, random).deleteBefore(offset);
            });
        }
    }

    /** Unless the run is destructive, the fault hits only a host whose records the others have. */
    private void destroy(Consumer<SimulatedHost> fault) {
        boolean isHarmless = tiered.plan.replicas() > 1
                && cluster.plan().comparesLogs()
                && cluster.plan().minInSync() > 1
                && tiered.partitions().stream().allMatch(TieredHistory::isInSync);
        if (isHarmless || tiered.plan.isDestructive()) {
            if (!isHarmless) {
                tiered.partitions().forEach(TieredHistory::acceptLosses);
            }
            SimulatedHost host = cluster.anyOf(cluster.hosts());
            fault.accept(host);
            host.start();
        }
    }

    /** A sole replica would keep the segments after a hole, as in Kafka. An {@link UntieredLog} cannot have holes. */
    private void cutAtHoles(SimulatedHost host) {
        for (PartitionId id : cluster.metadata().partitions()) {
            if (cluster.metadata().of(id).replicas().size() == 1) {
                cluster.plan().logDirs().forEach(dir -> cutAtHole(host.files(), dir.resolve(id.folderName())));
            }
        }
    }

    private static void cutAtHole(StoredFiles files, Path folder) {
        List<Path> segments = files.segmentsIn(folder);
        for (int next = 1; next < segments.size(); next++) {
            Path segment = segments.get(next - 1);
            List<RecordBatch> batches = files.batches(segment);
            if (batches.stream().mapToInt(RecordBatch::sizeInBytes).sum()
                    < files.content(segment).limit()) {
                // The recovery itself ends the log at a torn batch.
                return;
            }
            if (batches.isEmpty()
                    || !segments.get(next)
                            .endsWith(SegmentFileName.of(batches.getLast().nextOffset(), SegmentFileName.Kind.LOG))) {
                segments.subList(next, segments.size()).forEach(files::delete);
                return;
            }
        }
    }

    private void emptyDisk(SimulatedHost host) {
        host.kill();
        disks.empty(host);
    }

    /** Kills the in-sync replicas of a partition that has others, and lets one of those lead. */
    private void electUncleanly() {
        tiered.partitions().forEach(TieredHistory::acceptLosses);
        for (PartitionId id : cluster.metadata().partitions()) {
            PartitionRegistration now = cluster.metadata().of(id);
            if (now.isr().size() > 1) {
                now.isr()
                        .without(now.leader())
                        .toList()
                        .forEach(follower -> cluster.network().cut(follower, now.leader()));
            } else if (now.hasLeader()) {
                cluster.host(now.leader()).kill();
            }
        }
        cluster.operator().configure(TieredPlan.TOPIC, "unclean.leader.election.enable", "true");
    }

    private void createAgain() {
        cluster.operator().deleteTopic(TieredPlan.TOPIC);
        tiered.createTopic();
    }

    private void turnOffOrOn() {
        boolean turnsOn = !TieredPlan.isOn(cluster.metadata().image()) || random.nextBoolean();
        cluster.operator().configure(TieredPlan.TOPIC, TieredPlan.ENABLE, Boolean.toString(turnsOn));
    }

    private void changePrefix() {
        if (tiered.misled.isEmpty()) {
            tiered.misled.addAll(
                    random.nextInt(4) == 0 ? cluster.brokers() : List.of(cluster.anyOf(cluster.brokers())));
            cluster.log().trace("the prefix is wrong on " + tiered.misled);
            tiered.misled.forEach(id -> cluster.host(id).kill());
        } else {
            mendPrefix();
        }
        cluster.hosts().forEach(SimulatedHost::start);
    }

    private void mendPrefix() {
        cluster.log().trace("the prefix is right");
        tiered.misled.forEach(id -> cluster.host(id).kill());
        tiered.misled.clear();
    }

    /** Ends all faults, and waits for the calls and commands that are on their way. */
    void heal() {
        cluster.network().heal();
        cluster.bucket().heal();
        cluster.hosts().forEach(SimulatedHost::heal);
        cluster.hosts().stream().filter(SimulatedHost::hasFailedDir).forEach(SimulatedHost::kill);
        // A leader with its own cleanup.policy deletes nothing.
        cluster.hosts().stream()
                .filter(SimulatedHost::hasAddedSettings)
                .forEach(host -> WrongDefaults.restart(host, ""));
        mendPrefix();
        long calmMs = Math.max(
                cluster.network().nowMs() + Pace.HURRIED.requestTimeoutMs,
                cluster.bucket().lastArrivalMs());
        tiered.await(
                "all nodes serve",
                () -> cluster.network().nowMs() > calmMs
                        && cluster.running().stream()
                                .allMatch(node -> node.isServing()
                                        && !node.isStopping()
                                        && cluster.metadata().isKnownTo(node)));
        tiered.awaitTopic();
    }
}
