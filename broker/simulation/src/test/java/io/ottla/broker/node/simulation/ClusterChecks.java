package io.ottla.broker.node.simulation;

import io.ottla.broker.data.partition.CountedReplicas;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.schemas.topic.SchemaTopic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What must hold at all times. All brokers agree on the {@link CommittedRecords}, and all in-sync replicas have them.
 * Before a leader commits a record, it waits for all replicas that are in sync according to the controller.
 */
final class ClusterChecks {
    private final SimulatedCluster cluster;
    private final Map<PartitionId, CommittedRecords> committed = new LinkedHashMap<>();

    /** The partitions in which a node has cut, renamed or deleted records since the last step. */
    private final Set<CommittedRecords> touched = new LinkedHashSet<>();

    private final Map<String, List<PartitionId>> deleted = new LinkedHashMap<>();

    private Consumer<SimulatedProcess> further = node -> {};

    ClusterChecks(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds a check to {@link #see}. */
    void alsoSee(Consumer<SimulatedProcess> check) {
        further = further.andThen(check);
    }

    List<CommittedRecords> all() {
        return List.copyOf(committed.values());
    }

    Optional<CommittedRecords> of(PartitionId id) {
        return Optional.ofNullable(committed.get(id));
    }

    void changed(PartitionId id, PartitionRegistration now) {
        // Brokers remove records from these topics, so their clients check them.
        if (id.topic().contains(BackupModel.RENAMED)
                || List.of(KeyedWriter.TOPIC, SimulatedQueue.STATES, TieredPlan.TOPIC, SchemaTopic.NAME)
                        .contains(id.topic())) {
            return;
        }
        // These are checks of replication.
        if (cluster.plan().nodes() == 1) {
            return;
        }
        if (!committed.containsKey(id)) {
            committed.put(id, new CommittedRecords(id, cluster));
            cluster.clients().begin(committed.get(id));
        }
        committed.get(id).assigned(now);
    }

    /** The earlier partitions of this name. */
    List<PartitionId> deletedLike(PartitionId id) {
        return deleted.getOrDefault(id.folderName(), List.of());
    }

    void deleted(PartitionId id) {
        deleted.computeIfAbsent(id.folderName(), any -> new ArrayList<>()).add(id);
        touched.remove(committed.remove(id));
        cluster.clients().forget(id);
    }

    /** Called after each turn of a shard, so before any client gets an answer of that turn. */
    void see(SimulatedProcess node) {
        further.accept(node);
        for (CommittedRecords records : committed.values()) {
            Partition partition = node.partition(records.id);
            if (partition != null && node.hasServed()) {
                records.see(node, partition);
            } else {
                records.seeOffline(node);
            }
        }
    }

    /** Notes that a node cuts, renames or deletes a file or folder. */
    void mayRemove(Path path) {
        String text = path.toString();
        for (CommittedRecords records : committed.values()) {
            String folder = records.id.folderName();
            if (text.endsWith(folder) || (text.contains(folder) && text.contains(".log"))) {
                touched.add(records);
            }
        }
    }

    /** Runs a fault that may destroy records on the host's disk. */
    void harm(SimulatedHost host, String what, Runnable fault) {
        host.applyJournals();
        countLosses(host, what, fault);
    }

    /** Like {@link #harm}, for a fault that takes care of the journals itself. */
    void countLosses(SimulatedHost host, String what, Runnable fault) {
        cluster.log().trace("node " + host.id + " suffers " + what);
        checkKept();
        List<CommittedRecords> all = all();
        List<Long> before = all.stream().map(records -> records.intactTo(host)).toList();
        // A leader may still commit records that the host has reported, and loses now.
        List<Long> bytes = all.stream().map(records -> records.bytesOn(host)).toList();
        fault.run();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).intactTo(host) < before.get(i) || all.get(i).bytesOn(host) < bytes.get(i)) {
                all.get(i).accepted.shortened();
            }
            all.get(i).countSurvivors();
        }
    }

    private void checkKept() {
        touched.forEach(CommittedRecords::checkKept);
        touched.clear();
    }

    void afterStep() {
        checkKept();
        for (SimulatedHost host : cluster.hosts()) {
            host.process()
                    .filter(SimulatedProcess::isServing)
                    .ifPresent(node -> committed.values().forEach(records -> check(node, records)));
        }
    }

    private void check(SimulatedProcess node, CommittedRecords records) {
        PartitionRegistration now = cluster.metadata().of(records.id);
        Partition partition = node.partition(records.id);
        if (partition == null) {
            return;
        }
        boolean leadsNow =
                partition.leadership().leads() && partition.leadership().epoch() == now.leaderEpoch();
        if (leadsNow && !CountedReplicas.of(partition).containsAll(now.isr())) {
            throw new AssertionError(
                    "broker " + node.id + " does not count all in-sync replicas of " + records.id + describe());
        }
        if (now.isr().contains(node.id)
                && records.bindsInSync(now)
                && partition.log().logEndOffset() < records.end()) {
            throw new AssertionError(
                    "broker " + node.id + " is in sync without committed records of " + records.id + describe());
        }
    }

    /** The state of all replicas, for messages. */
    String describe() {
        StringBuilder text = new StringBuilder();
        for (CommittedRecords records : committed.values()) {
            text.append("\n%s, committed %d".formatted(cluster.metadata().describe(records.id), records.end()));
            for (SimulatedHost host : cluster.hosts()) {
                text.append("\n  %d: intact to %d".formatted(host.id, records.intactTo(host)));
                host.process()
                        .map(node -> node.partition(records.id))
                        .ifPresent(open -> text.append(", epoch %d, offsets %d/%d/%d/%d, %s %s"
                                .formatted(
                                        open.leadership().epoch(),
                                        open.log().logStartOffset(),
                                        open.log().lastStableOffset(),
                                        open.highWatermark(),
                                        open.log().logEndOffset(),
                                        open.log().health().trust(),
                                        open.log().health().damage())));
            }
        }
        return text.toString();
    }
}
