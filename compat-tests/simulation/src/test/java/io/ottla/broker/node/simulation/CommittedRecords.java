package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.disk.FailedSyncException;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The committed batches of one partition. Brokers and readers add the batches that they see to its {@link LogHistory}.
 * The test fails if two batches have the same offset, or if a leader or a reader misses one without an {@link Excuse}.
 */
final class CommittedRecords {

    final PartitionId id;
    final PartitionFiles files;
    final LogHistory history;
    final AcceptedLosses accepted;
    final StoredCopies copies;

    private final SimulatedCluster cluster;
    private final Map<Partition, Long> checkedTo = new HashMap<>();

    /** The nodes on which a fault has made a hole in the log. Only their files are compared, at the end. */
    private final Set<Integer> spoiled = new TreeSet<>();

    /** The offsets that an operator has given up. A repair may put new markers there. */
    private final Set<Long> givenUp = new TreeSet<>();

    private int leaderId = -1;

    private List<Integer> replicaIds = List.of();

    /** The newest epoch in which a leader has acted. */
    private int ledEpoch = -1;

    /** The leader of that epoch, and its replica, while that is online. */
    private Map<SimulatedProcess, Partition> led = Map.of();

    /** Replicas that were last in sync before this epoch may hold abandoned batches. */
    private int firstEpoch;

    private boolean hasRetention;
    private boolean hasHadHoles;

    CommittedRecords(PartitionId id, SimulatedCluster cluster) {
        this.id = id;
        this.cluster = cluster;
        this.files = new PartitionFiles(id, cluster);
        this.history = new LogHistory(cluster.kindOf(id.topic()));
        this.accepted = new AcceptedLosses(cluster);
        this.copies = new StoredCopies(this);
    }

    /** The offset after the last committed record. */
    long end() {
        return history.line().end();
    }

    /** The batches by their offsets. They include the lost ones, until a leader uses their offsets again. */
    Map<Long, ByteBuffer> batches() {
        return history.line().all();
    }

    /** True if a leader has gone on behind offsets that are lost, or that no replica has shown. */
    boolean hasHadHoles() {
        return hasHadHoles;
    }

    /** Notes that a fault makes a hole in the host's log. */
    void spoil(SimulatedHost host) {
        spoiled.add(host.id);
    }

    void noteGivenUp(Collection<Long> offsets) {
        givenUp.addAll(offsets);
    }

    boolean isSpoiled(SimulatedHost host) {
        return spoiled.contains(host.id);
    }

    /** The host's log, while it is open. */
    Optional<PartitionLog> logOn(SimulatedHost host) {
        return host.process().map(node -> node.partition(id)).map(Partition::log);
    }

    /** Adds the batches that a broker has committed since its last check, or compares them with those known already. */
    void see(SimulatedProcess node, Partition partition) {
        if (accepted.isShaken(node.host)) {
            copies.check();
            accepted.opened(node.host);
        }
        int epoch = partition.leadership().epoch();
        if (epoch < firstEpoch) {
            return;
        }
        if (partition.leadership().leads() && epoch > ledEpoch) {
            ledEpoch = epoch;
            led = Map.of(node, partition);
            checkNewLeader(node, partition);
            accepted.led(epoch, end());
        }
        if (firstEpoch == 0 || seemsInSync(node, partition)) {
            followRetention(partition);
            try {
                read(node, partition);
            } catch (StorageFailure failure) {
                // A read first undoes a failed write, whose fsync may fail. The log then goes offline, and its files
                // are checked.
                if (!(failure.getCause() instanceof FailedSyncException)) {
                    throw failure;
                }
                return;
            }
            accepted.flushed(node.host, Math.min(partition.log().recoveryPoint(), partition.highWatermark()));
        }
        hasHadHoles |= led.containsKey(node) && !history.lost().isEmpty();
    }

    private void read(SimulatedProcess node, Partition partition) {
        PartitionLog log = partition.log();
        long at = isSpoiled(node.host) ? end() : checkedTo.getOrDefault(partition, 0L);
        while (at < partition.highWatermark()) {
            String source = "broker " + node.id;
            Optional<OffsetRange> hole = log.coldReads().damageAt(at);
            if (hole.isPresent() && isSpoiled(node.host)) {
                at = hole.get().toOffset();
            } else if (at < log.logStartOffset()) {
                at = skip(source, at, log.logStartOffset());
            } else if (log.read(at, 1 << 20, AtLeast.ONE_BATCH, partition.highWatermark()) instanceof LogSlice slice
                    && slice.sizeInBytes() > 0) {
                at = takeAll(source, at, Records.batches(slice));
            } else {
                at = skip(source, at, partition.highWatermark());
            }
            checkedTo.put(partition, at);
        }
    }

    private long takeAll(String source, long fromOffset, List<RecordBatch> batches) {
        long at = fromOffset;
        for (RecordBatch batch : batches) {
            skip(source, at, batch.baseOffset());
            take(source, batch);
            at = batch.nextOffset();
        }
        if (at <= fromOffset) {
            throw failure(source + " cannot read a committed batch", fromOffset);
        }
        return at;
    }

    /** Checks that no batch is due between these offsets, and returns the second one. */
    long skip(String source, long fromOffset, long toOffset) {
        Long due = history.due().ceiling(fromOffset);
        if (toOffset < fromOffset || (due != null && due < toOffset)) {
            throw failure(source + " skips committed records, and goes on at " + toOffset, fromOffset);
        }
        return toOffset;
    }

    /** Notes a committed batch. If a batch is already known at its offset, the two must be equal. */
    void take(String source, RecordBatch batch) {
        if (batch.isControl() && givenUp.contains(batch.baseOffset())) {
            return;
        }
        if (batch.baseOffset() > end() && !history.isCleaned()) {
            if (spoiled.isEmpty()) {
                throw failure(source + " has committed a gap", end());
            }
            hasHadHoles = true;
        }
        if (!history.add(batch)) {
            throw failure(source + " has another committed batch, " + batch, batch.baseOffset());
        }
    }

    /** Takes the start from the leader, which may have ended while it deleted segments. */
    void followRetention() {
        led.values().forEach(this::followRetention);
    }

    private void followRetention(Partition partition) {
        if (history.isCleaned() && partition.leadership().leads()) {
            hasRetention |= !"compact".equals(setting("cleanup.policy"));
            history.expireBefore(hasRetention ? partition.log().logStartOffset() : 0);
        }
    }

    /** Adds the batches that the leader has committed in the turn in which its log went offline. */
    void seeOffline(SimulatedProcess node) {
        Partition last = led.get(node);
        if (last != null) {
            led = Map.of();
            StoredFiles stored = node.host.files();
            for (Path segment : stored.segmentsIn(last.log().folder())) {
                for (RecordBatch batch : stored.batches(segment)) {
                    if (batch.baseOffset() == end() && end() < last.highWatermark()) {
                        take(
                                "broker " + node.id,
                                RecordBatch.at(ByteBuffer.wrap(stored.copyOf(segment)), batch.position()));
                    }
                }
            }
            followRetention(last);
        }
    }

    private boolean seemsInSync(SimulatedProcess node, Partition partition) {
        PartitionRegistration now = cluster.metadata().of(id);
        return partition.leadership().leads()
                || (now.leaderEpoch() == ledEpoch && now.isr().contains(node.id));
    }

    private void checkNewLeader(SimulatedProcess node, Partition partition) {
        long reach = reachOf(node.host, partition.log());
        if (reach == end()) {
            return;
        }
        // The bytes would not do, since compaction rewrites a tombstone.
        Map<SimulatedHost, Set<OffsetAndEpoch>> logs = new LinkedHashMap<>();
        files.replicas().forEach(host -> logs.put(host, copies.placesOn(host)));
        Function<RecordBatch, List<SimulatedHost>> holders = batch -> logs.keySet().stream()
                .filter(host ->
                        logs.get(host).contains(AcceptedLosses.placeOf(batch)) && !accepted.isAtRisk(host, batch))
                .toList();
        copies.lose(
                history.line().all().tailMap(reach).keySet().stream()
                        .filter(history::matters)
                        .filter(offset -> !isSpentTombstone(history.at(offset), reach, logs.values()))
                        .toList(),
                batch -> accepted.forElection(node.host, batch, holders.apply(batch)),
                "broker " + node.id + " leads without committed records");
        cluster.log().trace(id + " uses the offsets from " + reach + " to " + end() + " again");
        history.abandonFrom(reach);
        givenUp.removeIf(offset -> offset >= reach);
        firstEpoch = ledEpoch;
        checkedTo.clear();
        cluster.clients().readAgain(this);
    }

    /**
     * True for a tombstone whose key cannot return. Either it has left all logs together with the values of its key, or
     * those lie after the new leader's end too, and the loss of a later batch is judged in their place.
     */
    private boolean isSpentTombstone(RecordBatch batch, long reach, Collection<Set<OffsetAndEpoch>> logs) {
        if (history.kind() != LogHistory.Kind.SHORT || !KeyedWriter.isTombstone(batch)) {
            return false;
        }
        List<OffsetAndEpoch> ofKey = history.line().all().headMap(batch.baseOffset(), true).keySet().stream()
                .map(history::at)
                .filter(other -> KeyedWriter.haveSameKey(other, batch))
                .map(AcceptedLosses::placeOf)
                .toList();
        return ofKey.stream().noneMatch(place -> logs.stream().anyMatch(log -> log.contains(place)))
                || (ofKey.getFirst().offset() >= reach && history.due().higher(batch.baseOffset()) != null);
    }

    /** The offset at which a log ends, or leaves the history. Holes before it do not count. */
    private long reachOf(SimulatedHost host, PartitionLog log) {
        NavigableSet<Long> found = copies.on(host);
        boolean hasGaps = !spoiled.isEmpty() || history.isCleaned();
        for (long offset :
                history.line().all().headMap(log.logEndOffset(), false).descendingKeySet()) {
            RecordBatch batch = history.at(offset);
            EpochEndOffset own = log.endOffsetForEpoch(batch.partitionLeaderEpoch());
            boolean isInGap = offset < log.logStartOffset()
                    || (own.epoch() == batch.partitionLeaderEpoch() && own.endOffset() >= batch.nextOffset());
            if (found.contains(offset) || (hasGaps && isInGap)) {
                return batch.nextOffset();
            }
        }
        return 0;
    }

    /** The offset up to which the host's log has all batches that are due. */
    long intactTo(SimulatedHost host) {
        return history.firstMissingOf(copies.on(host));
    }

    /** Notes the partition's replicas. */
    void assigned(PartitionRegistration now) {
        if (!now.replicas().toList().containsAll(replicaIds)) {
            replicaIds.stream().filter(node -> !now.replicas().contains(node)).forEach(accepted::removed);
            copies.afterMove();
        }
        replicaIds = now.replicas().toList();
        if (!now.hasLeader() && leaderId >= 0) {
            accepted.lostLeader(leaderId);
        }
        leaderId = now.leader();
    }

    /** The topic's own value of a setting, or null. */
    String setting(String name) {
        return cluster.metadata().image().configs().ofTopic(id.topic()).get(name);
    }

    /** True if the replicas that the metadata calls in sync must have the whole history. */
    boolean bindsInSync(PartitionRegistration now) {
        return now.leaderEpoch() <= ledEpoch;
    }

    AssertionError failure(String what, long offset) {
        return new AssertionError(
                what + ": " + id + " at " + offset + cluster.checks().describe());
    }
}
