package io.ottla.broker.node.simulation;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.wire.batch.RecordBatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Remembers what faults and the operator have done to each batch of a partition, and finds the excuse for its loss. */
final class AcceptedLosses {
    private final SimulatedCluster cluster;

    /** By node, the batches that a fault has taken from its log, or has left behind a hole. */
    private final Map<Integer, Map<OffsetAndEpoch, Harm>> harmed = new TreeMap<>();

    /** The nodes that have not opened the log since a fault. Their start may still cut off the harmed batches. */
    private final Set<Integer> shaken = new TreeSet<>();

    /** The nodes whose logs an election may leave out. */
    private final Set<SimulatedHost> unheard = new HashSet<>();

    /** The nodes whose replica a move has removed. The remaining ones must have flushed as much. */
    private final Set<Integer> removed = new TreeSet<>();

    private int askedEpoch;

    /** The node that led before the partition lost its leader; -1 once another has begun to act. */
    private int lastLeader = -1;

    /** By node, the end of the committed batches that it has flushed, and that no damage has taken since. */
    private final Map<Integer, Long> flushedOffsets = new TreeMap<>();

    AcceptedLosses(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    static OffsetAndEpoch placeOf(RecordBatch batch) {
        return new OffsetAndEpoch(batch.baseOffset(), batch.partitionLeaderEpoch());
    }

    /** Notes that the operator has asked for an election in this epoch, which need not wait for these nodes. */
    void mayLeaveOut(List<SimulatedHost> hosts, int epoch) {
        unheard.addAll(hosts);
        askedEpoch = epoch;
    }

    /** Notes that a leader has begun to act, and goes on from this end of the history. */
    void led(int epoch, long endOffset) {
        flushedOffsets.replaceAll((node, offset) -> Math.min(offset, endOffset));
        lastLeader = -1;
        if (epoch > askedEpoch) {
            unheard.clear();
        }
    }

    void lostLeader(int node) {
        lastLeader = node;
    }

    void flushed(SimulatedHost host, long offset) {
        flushedOffsets.merge(host.id, offset, Math::max);
    }

    /** Notes the batches of a log before a fault. Earlier harm to them is over if the node has run since. */
    void shake(SimulatedHost host, Set<OffsetAndEpoch> stored) {
        if (shaken.add(host.id)) {
            harmedOn(host.id).keySet().removeAll(stored);
        }
    }

    void harm(SimulatedHost host, OffsetAndEpoch batch, Harm harm) {
        harmedOn(host.id).merge(batch, harm, (earlier, later) -> earlier == Harm.DAMAGE ? earlier : later);
        if (harm == Harm.DAMAGE) {
            // The copy that replaced a removed replica may be the damaged one.
            flushedOffsets.replaceAll((node, offset) ->
                    (node == host.id || removed.contains(node)) ? Math.min(offset, batch.offset()) : offset);
        }
    }

    void removed(int node) {
        removed.add(node);
    }

    boolean isShaken(SimulatedHost host) {
        return shaken.contains(host.id);
    }

    void opened(SimulatedHost host) {
        shaken.remove(host.id);
    }

    private Map<OffsetAndEpoch, Harm> harmedOn(int node) {
        return harmed.computeIfAbsent(node, any -> new HashMap<>());
    }

    boolean isHarmed(SimulatedHost host, RecordBatch batch) {
        return harmedOn(host.id).containsKey(placeOf(batch));
    }

    /** True if the host's next start may lack the batch. */
    boolean isAtRisk(SimulatedHost host, RecordBatch batch) {
        return isShaken(host) && isHarmed(host, batch);
    }

    /** The excuse if a fault takes the last copy. Power failures alone have none for a batch that was once flushed. */
    Optional<Excuse> forFault(RecordBatch batch) {
        if (harmed.values().stream().anyMatch(ofNode -> ofNode.get(placeOf(batch)) == Harm.DAMAGE)) {
            return Optional.of(Excuse.LAST_COPY_DAMAGED);
        }
        boolean wasFlushed = cluster.plan().commitsOnDisk()
                || flushedOffsets.values().stream().anyMatch(offset -> batch.baseOffset() < offset);
        return wasFlushed ? Optional.empty() : Optional.of(Excuse.NEVER_FLUSHED);
    }

    /** True if a power failure would be this batch's second fault, which only {@code flush.messages} has to survive. */
    boolean isFlushedOnlyOnLostNodes(RecordBatch batch) {
        List<SimulatedHost> holders = cluster.hosts().stream()
                .filter(host -> batch.baseOffset() < flushedOffsets.getOrDefault(host.id, 0L))
                .toList();
        return !cluster.plan().has(ClusterPlan.Trait.FLUSHES)
                && !holders.isEmpty()
                && holders.stream().allMatch(SimulatedHost::isGone);
    }

    /** The excuse if a new leader lacks a batch that the logs of the {@code holders} have. */
    Optional<Excuse> forElection(SimulatedHost leader, RecordBatch batch, List<SimulatedHost> holders) {
        if (holders.isEmpty() && cluster.hosts().stream().anyMatch(host -> isHarmed(host, batch))) {
            return forFault(batch);
        }
        boolean isBlind = !cluster.plan().comparesLogs();
        if (!unheard.isEmpty() && unheard.containsAll(holders)) {
            return Optional.of(Excuse.FORCED_ELECTION);
        }
        Harm harm = harmedOn(leader.id).get(placeOf(batch));
        // Such an election passes over a last leader with a new disk, and has to guess among the others.
        boolean hasGuessed = harmedOn(lastLeader).get(placeOf(batch)) == Harm.DAMAGE;
        boolean hasLost =
                harm == Harm.DAMAGE || (harm != null && !cluster.plan().has(ClusterPlan.Trait.FLUSHES));
        return isBlind && (hasLost || hasGuessed || !unheard.isEmpty())
                ? Optional.of(Excuse.BLIND_ELECTION)
                : Optional.empty();
    }
}
