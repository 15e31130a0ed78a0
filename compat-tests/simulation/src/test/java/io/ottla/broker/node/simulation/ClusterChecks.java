package io.ottla.broker.node.simulation;

import io.ottla.broker.data.partition.CountedReplicas;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.registry.topic.SchemaTopic;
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

    /** The logs that keep each batch. */
    List<CommittedRecords> all() {
        return committed.values().stream()
                .filter(records -> !records.history.isCleaned())
                .toList();
    }

    /** The logs of all clients but the {@link KeyedWriter}. */
    List<CommittedRecords> withCompacted() {
        return committed.values().stream()
                .filter(records -> records.history.kind() != LogHistory.Kind.SHORT)
                .toList();
    }

    /** All logs, with the one of the {@link KeyedWriter}. */
    List<CommittedRecords> withKeyed() {
        return List.copyOf(committed.values());
    }

    /** Begins the history of an empty partition that only a {@link KeyedWriter} and random faults will touch. */
    void followKeys(PartitionId id) {
        if (cluster.plan().nodes() > 1) {
            committed.put(id, new CommittedRecords(id, cluster));
            cluster.clients().readAgain(committed.get(id));
            changed(id, cluster.metadata().of(id));
        }
    }

    Optional<CommittedRecords> of(PartitionId id) {
        return Optional.ofNullable(committed.get(id));
    }

    void changed(PartitionId id, PartitionRegistration now) {
        of(id).ifPresent(records -> records.assigned(now));
        // Brokers remove records from these topics, so their clients check them.
        if (id.topic().contains(BackupModel.RENAMED)
                || id.topic().startsWith(BinnedTopic.NAME)
                || List.of(
                                KeyedWriter.TOPIC,
                                SimulatedQueue.STATES,
                                TieredPlan.TOPIC,
                                SchemaTopic.NAME,
                                ChosenElections.TOPIC)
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
            committed.get(id).assigned(now);
        }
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

    /** Runs a fault that may damage any log on the host's disk, unless the run {@link Excuses#spareLastCopies spares} one. */
    void harm(SimulatedHost host, String what, Runnable fault) {
        harm(host, withKeyed(), what, fault);
    }

    /** Runs a fault that may damage these logs, unless the run spares one of them. */
    void harm(SimulatedHost host, List<CommittedRecords> logs, String what, Runnable fault) {
        if (!isSpared(host, logs)) {
            host.applyJournals();
            countLosses(host, Harm.DAMAGE, what, fault);
        }
    }

    boolean isSpared(SimulatedHost host, List<CommittedRecords> logs) {
        return cluster.excuses().sparesLastCopies()
                && logs.stream()
                        .anyMatch(records -> !records.copies.onlyOn(host).isEmpty());
    }

    /** Like {@link #harm}, for a fault that takes care of the journals itself, and always strikes. */
    void countLosses(SimulatedHost host, Harm harm, String what, Runnable fault) {
        cluster.log().trace("node " + host.id + " suffers " + what);
        checkKept();
        Map<StoredCopies, Set<OffsetAndEpoch>> before = new LinkedHashMap<>();
        for (CommittedRecords records : committed.values()) {
            before.put(records.copies, records.copies.placesOn(host));
        }
        fault.run();
        before.forEach((copies, places) -> copies.afterFault(host, harm, places));
    }

    /** True if the run spares the host a power failure, since its start would then cut off a last copy behind damage. */
    boolean keepsPower(SimulatedHost host) {
        return cluster.excuses().sparesLastCopies()
                && committed.values().stream().anyMatch(records -> records.copies.hasLastBehindDamage(host));
    }

    /** The segments that the run spares in a power failure. A batch that must be on the disk already gets no such help. */
    List<Path> sparedSegments(SimulatedHost host) {
        return committed.values().stream()
                .filter(records -> cluster.excuses().sparesLastCopies()
                        && records.copies.onlyOn(host).stream()
                                .anyMatch(batch ->
                                        records.accepted.forFault(batch).isPresent()
                                                || records.accepted.isFlushedOnlyOnLostNodes(batch)))
                .flatMap(records -> records.files.segmentsOn(host).stream())
                .toList();
    }

    private void checkKept() {
        touched.forEach(records -> records.copies.check());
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
