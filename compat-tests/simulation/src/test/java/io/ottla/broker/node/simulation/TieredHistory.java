package io.ottla.broker.node.simulation;

import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.batch.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Follows the replicas of a tiered partition. Each committed batch must be on all in-sync replicas, or in the bucket. */
final class TieredHistory {
    final PartitionId id;
    final AllowedStarts starts;
    final UploadedBatches uploaded;

    private final SimulatedCluster cluster;
    private final BatchTree tree;
    private final Map<Integer, UntieredLog> logs = new TreeMap<>();
    private final List<RecordBatch> committed = new ArrayList<>();

    /** The newest epoch in which a leader has acted. */
    private int ledEpoch = -1;

    private boolean mayLoseRecords;

    TieredHistory(SimulatedCluster cluster, PartitionId id, BatchTree tree, AllowedStarts starts) {
        this.cluster = cluster;
        this.id = id;
        this.tree = tree;
        this.starts = starts;
        uploaded = new UploadedBatches(cluster.bucket(), id, tree);
    }

    /** The same partition in the cluster that restores it. */
    TieredHistory continuedIn(SimulatedCluster next) {
        return new TieredHistory(next, id, tree, starts);
    }

    /** From now on, a new leader may lack committed records. */
    void acceptLosses() {
        mayLoseRecords = true;
    }

    boolean isDeleted() {
        return cluster.metadata().of(id) == null;
    }

    long committedEnd() {
        return committed.isEmpty() ? 0 : committed.getLast().nextOffset();
    }

    /** The open logs of the nodes that serve clients. */
    List<UntieredLog> replicas() {
        return logs.values().stream().filter(this::isCurrent).toList();
    }

    boolean isCurrent(UntieredLog replica) {
        return replica.node.isServing() && replica.isOf(settled(replica.node));
    }

    Optional<UntieredLog> leader() {
        return Optional.ofNullable(logs.get(cluster.metadata().of(id).leader()))
                .filter(this::isCurrent)
                .filter(UntieredLog::leads);
    }

    /** The node's replica; null if there is none, or if its shard hangs in the middle of a change to it. */
    private Partition settled(SimulatedProcess node) {
        boolean hangs = node.threads().isDiskSlow()
                && node.pendingDiskCalls().stream()
                        .anyMatch(call -> call.path().toString().contains(id.folderName()));
        return hangs ? null : node.partition(id);
    }

    /** Called after each turn of a shard. */
    void see(SimulatedProcess node) {
        starts.see(cluster.metadata().image());
        Partition partition = settled(node);
        if (partition == null) {
            return;
        }
        UntieredLog before = logs.get(node.id);
        UntieredLog now = before != null && before.isOf(partition) ? before : new UntieredLog(node, partition, tree);
        now.catchUp();
        starts.check(now, logs.values());
        if (now != before) {
            logs.put(node.id, now);
            cluster.log().trace("a new log: " + now);
            if (!now.log.hasStaged()) {
                now.checkProducers();
            }
        }
        if (now.leads() && node.hasServed() && partition.leadership().epoch() >= ledEpoch) {
            follow(now);
        }
    }

    private void follow(UntieredLog leader) {
        if (leader.partition.leadership().epoch() > ledEpoch) {
            ledEpoch = leader.partition.leadership().epoch();
            cluster.log().trace("a new leader: " + leader);
            if (leader.log.logEndOffset() < committedEnd()
                    || !committed.stream().filter(starts::mustKeep).allMatch(leader::has)) {
                if (!mayLoseRecords) {
                    throw new AssertionError(
                            "a leader lacks committed records below " + committedEnd() + ": " + leader);
                }
                committed.clear();
            }
        }
        for (RecordBatch batch : leader.from(committedEnd())) {
            if (batch.nextOffset() > leader.log.highWatermark()) {
                break;
            }
            committed.add(batch);
        }
    }

    void checkKept() {
        PartitionRegistration now = cluster.metadata().of(id);
        for (UntieredLog replica : replicas()) {
            if (now.leaderEpoch() == ledEpoch
                    && now.isr().contains(replica.node.id)
                    && !starts.mayGiveUpRemote(replica.node.host)) {
                // A shard on a slow disk may hang in the turn that has appended and acknowledged a batch.
                replica.catchUp();
                long localStart = replica.localStart();
                for (RecordBatch batch : committed) {
                    boolean isLocal = batch.nextOffset() > localStart && replica.has(batch);
                    if (!isLocal && starts.mustKeep(batch) && !uploaded.has(batch)) {
                        throw new AssertionError("a committed batch is in neither tier: " + batch + " of " + replica);
                    }
                }
            }
        }
    }

    /** True if all replicas are in sync, and have all records of the leader. */
    boolean isInSync() {
        PartitionRegistration now = cluster.metadata().of(id);
        List<UntieredLog> replicas = replicas();
        return now.leaderEpoch() == ledEpoch
                && now.isr().size() == now.replicas().size()
                && replicas.size() == now.replicas().size()
                && leader().filter(leader -> replicas.stream()
                                .allMatch(replica -> replica.log.highWatermark() == leader.log.logEndOffset()))
                        .isPresent();
    }

    @Override
    public String toString() {
        return cluster.metadata().describe(id)
                + replicas().stream().map(replica -> "\n  " + replica).collect(Collectors.joining());
    }
}
