package io.ottla.broker.node.simulation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reassignments that meet damage or a power failure, on one of the remaining replicas or on all. */
record MoveFaults(SimulatedCluster cluster) {
    private static final int LATER_MAX_MS = 3_000;

    /** Moves a partition to replicas that have just lost a segment, some together with their list of segments. */
    void moveToDamaged(PartitionId id) {
        List<Integer> targets = move(id);
        cluster.checks()
                .of(id)
                .ifPresent(records -> victimsAmong(targets).forEach(host -> {
                    host.kill();
                    loseSegment(host, records);
                    host.start();
                }));
    }

    void moveAndLosePower(PartitionId id) {
        if (cluster.metadata().of(id) == null) {
            // The topic was deleted while another of its partitions suffered this fault.
            return;
        }
        List<SimulatedHost> victims = victimsAmong(move(id));
        cluster.run(cluster.random().nextInt(LATER_MAX_MS / 3));
        victims.forEach(SimulatedHost::losePower);
        victims.forEach(SimulatedHost::start);
    }

    /** The partition gets its former replicas back later, by a cancellation or by another move. */
    private List<Integer> move(PartitionId id) {
        List<Integer> former = cluster.metadata().of(id).replicas().toList();
        List<Integer> all = new ArrayList<>(cluster.brokers());
        Collections.shuffle(all, cluster.random());
        int least = Math.min(cluster.plan().minInSync(), former.size());
        List<Integer> targets = List.copyOf(all.subList(0, Math.max(least, former.size() - 1)));
        cluster.log().trace(id + " moves to " + targets);
        cluster.operator().reassign(id, targets);
        cluster.network().later(cluster.random().nextInt(LATER_MAX_MS), () -> {
            cluster.operator().cancelMove(id);
            cluster.operator().reassign(id, former);
        });
        return targets;
    }

    private List<SimulatedHost> victimsAmong(List<Integer> targets) {
        return targets.stream()
                .limit(cluster.random().nextInt(3) == 0 ? targets.size() : 1)
                .map(cluster::host)
                .toList();
    }

    private void loseSegment(SimulatedHost host, CommittedRecords records) {
        for (Path dir : cluster.plan().logDirs()) {
            Path folder = dir.resolve(records.id.folderName());
            List<Path> segments = host.files().segmentsIn(folder);
            if (segments.size() > 2) {
                Path lost = cluster.anyOf(segments.subList(1, segments.size() - 1));
                String name = lost.getFileName().toString().replace(".log", ".");
                // Without the list, a compacted log cannot show a loss, and Kafka is not asked about a gap.
                boolean losesList = !records.history.isCleaned()
                        && !cluster.plan().has(ClusterPlan.Trait.KAFKA_PEER)
                        && cluster.random().nextBoolean();
                cluster.log().expectFindings();
                records.spoil(host);
                cluster.checks()
                        .harm(
                                host,
                                List.of(records),
                                "the loss of " + lost + (losesList ? " and its list" : ""),
                                () -> host.files().in(folder).stream()
                                        .filter(file ->
                                                file.getFileName().toString().startsWith(name)
                                                        || (losesList && file.endsWith("segment-list")))
                                        .forEach(host.files()::delete));
            }
        }
    }
}
