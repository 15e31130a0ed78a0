package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The committed batches of one partition. Brokers and readers add the batches that they see. The test fails if two
 * batches have the same offset, if a leader lacks one, or if a broker removes the last copy of one.
 *
 * <p>The history gets shorter in two ways only. A fault destroys the last copy of a batch. Or a leader lacks a batch
 * for a reason that {@link AcceptedLosses} lists; the batch must then stay in a file of cut records.
 */
final class CommittedRecords {
    final PartitionId id;
    final AcceptedLosses accepted;
    private final SimulatedCluster cluster;
    private final KnownBatches history = new KnownBatches();

    /** Batches that have left the history, but are still on some disk. */
    private final List<KnownBatches> dropped = new ArrayList<>();

    private final Map<Partition, Long> checkedTo = new HashMap<>();

    /** The nodes on which a fault has made a hole in the log. Only their files are compared, at the end. */
    private final Set<Integer> spoiled = new TreeSet<>();

    private long lastSpoiledOffset = -1;
    private long end;
    private int replicaCount;

    /** The newest epoch in which a leader has acted. */
    private int ledEpoch = -1;

    /** The leader of that epoch, and its replica, while that is online. */
    private Map<SimulatedProcess, Partition> led = Map.of();

    /** Replicas that were last in sync before this epoch may hold batches that have left the history. */
    private int firstEpoch;

    /** True if the last fault has left no log whole. */
    private boolean areAllDamaged;

    private boolean isBeyondRepair;

    CommittedRecords(PartitionId id, SimulatedCluster cluster) {
        this.id = id;
        this.cluster = cluster;
        this.accepted = new AcceptedLosses(cluster);
    }

    /** The offset after the last committed record. */
    long end() {
        return end;
    }

    Map<Long, ByteBuffer> batches() {
        return history.all();
    }

    /** True if a hole in the log is on all replicas. The other batches must still be kept. */
    boolean isBeyondRepair() {
        return isBeyondRepair;
    }

    /** Notes that a fault makes a hole in the host's log. */
    void spoil(SimulatedHost host) {
        lastSpoiledOffset = end - 1;
        spoiled.add(host.id);
    }

    /** Adds the batches that a broker has committed since its last check, or compares them with those known already. */
    void see(SimulatedProcess node, Partition partition) {
        int epoch = partition.leadership().epoch();
        if (isBeyondRepair || epoch < firstEpoch) {
            return;
        }
        if (partition.leadership().leads() && epoch > ledEpoch) {
            ledEpoch = epoch;
            led = Map.of(node, partition);
            checkNewLeader(node, partition);
            accepted.led(epoch);
            if (hasLostUncommittedForGood(partition)) {
                giveUp();
            }
        }
        long at = spoiled.contains(node.id) ? end : checkedTo.getOrDefault(partition, 0L);
        if (isBeyondRepair || at >= partition.highWatermark() || (firstEpoch > 0 && !seemsInSync(node, partition))) {
            return;
        }
        // A hole at the history's end leaves the next batches unknown, until a replica that has them commits them.
        while (at < partition.highWatermark() && !(spoiled.contains(node.id) && hasHoleAt(partition, at))) {
            if (!(partition.log().read(at, 1 << 20, AtLeast.ONE_BATCH, partition.highWatermark())
                            instanceof LogSlice slice)
                    || slice.sizeInBytes() == 0) {
                throw new AssertionError("broker " + node.id + " cannot read the committed offset " + at + " of " + id);
            }
            for (RecordBatch batch : Records.batches(slice)) {
                take("broker " + node.id, batch);
                at = batch.nextOffset();
            }
        }
        checkedTo.put(partition, at);
        if (at < partition.highWatermark() && partition.leadership().leads() && !isOnSomeReplica(at)) {
            giveUp();
        }
    }

    /** A leader cannot know that the records in such a hole were never committed, so it waits for an operator. */
    private boolean hasLostUncommittedForGood(Partition leader) {
        return leader.log().health().damage().stream()
                .anyMatch(hole -> hole.toOffset() > end && !isOnSomeReplica(Math.max(end, hole.fromOffset())));
    }

    private boolean isOnSomeReplica(long offset) {
        return replicas().stream()
                .anyMatch(host -> cluster.plan().logDirs().stream()
                        .flatMap(dir -> host.files().segmentsIn(dir.resolve(id.folderName())).stream())
                        .flatMap(segment -> host.files().batches(segment).stream())
                        .anyMatch(batch -> batch.baseOffset() == offset));
    }

    private static boolean hasHoleAt(Partition partition, long offset) {
        return partition.log().coldReads().damageAt(offset).isPresent();
    }

    /** Adds the batches that the leader has committed in the turn in which its log went offline. */
    void seeOffline(SimulatedProcess node) {
        Partition last = led.get(node);
        if (last != null && ledEpoch >= firstEpoch && !isBeyondRepair) {
            led = Map.of();
            StoredFiles files = node.host.files();
            for (Path segment : files.segmentsIn(last.log().folder())) {
                for (RecordBatch batch : files.batches(segment)) {
                    if (batch.baseOffset() == end && end < last.highWatermark()) {
                        take(
                                "broker " + node.id,
                                RecordBatch.at(ByteBuffer.wrap(files.copyOf(segment)), batch.position()));
                    }
                }
            }
        }
    }

    long bytesOn(SimulatedHost host) {
        return filesOn(host, StoredFiles::isSegment).stream()
                .mapToLong(ByteBuffer::limit)
                .sum();
    }

    private boolean seemsInSync(SimulatedProcess node, Partition partition) {
        PartitionRegistration now = cluster.metadata().of(id);
        return partition.leadership().leads()
                || (now.leaderEpoch() == ledEpoch && now.isr().contains(node.id));
    }

    private void checkNewLeader(SimulatedProcess node, Partition partition) {
        long reach = reachOf(node, partition);
        if (reach < end) {
            if (!accepted.allows(host -> intactTo(host) > reach)) {
                throw new AssertionError("broker " + node.id + " leads without committed records: " + id + " from "
                        + reach + cluster.checks().describe());
            }
            dropFrom(reach, ledEpoch);
            if (intactTo(node.host) < end) {
                giveUp();
            }
        }
    }

    /** The offset at which a log ends, or leaves the history. Holes before it do not count. */
    private long reachOf(SimulatedProcess node, Partition partition) {
        if (!spoiled.contains(node.id)) {
            return intactTo(node.host);
        }
        for (ByteBuffer bytes : history.all().descendingMap().values()) {
            RecordBatch batch = RecordBatch.at(bytes, 0);
            EpochEndOffset own = partition.log().endOffsetForEpoch(batch.partitionLeaderEpoch());
            if (own.epoch() == batch.partitionLeaderEpoch() && own.endOffset() >= batch.nextOffset()) {
                return Math.max(batch.nextOffset(), intactTo(node.host));
            }
        }
        return intactTo(node.host);
    }

    /** Notes a committed batch. If a batch is already known at its offset, the two must be equal. */
    void take(String source, RecordBatch batch) {
        if (batch.baseOffset() == end) {
            history.all().put(end, batch.bytes());
            end = batch.nextOffset();
        } else if (!batch.bytes().equals(history.all().get(batch.baseOffset()))) {
            throw new AssertionError(source + " has another committed batch: " + id + " " + batch);
        }
    }

    /** The offset up to which the host's log has all committed batches. */
    long intactTo(SimulatedHost host) {
        return history.firstMissingIn(filesOn(host, StoredFiles::isSegment));
    }

    private List<ByteBuffer> filesOn(SimulatedHost host, Predicate<Path> wanted) {
        return filesOn(host, this::isOwnFolder, wanted);
    }

    private List<ByteBuffer> filesOn(SimulatedHost host, Predicate<Path> folders, Predicate<Path> wanted) {
        StoredFiles files = host.files();
        return cluster.plan().logDirs().stream()
                .flatMap(dir -> files.in(dir).stream())
                .filter(folders)
                .filter(folder -> !isOfDeletedTopic(files, folder))
                .flatMap(folder -> files.in(folder).stream())
                .filter(wanted)
                .map(files::content)
                .toList();
    }

    /** A mirror that is made anew copies the same batches again, so the leftovers of the earlier one look like its own. */
    private boolean isOfDeletedTopic(StoredFiles files, Path folder) {
        List<PartitionId> earlier = cluster.checks().deletedLike(id);
        Path file = folder.resolve("partition.metadata");
        if (earlier.isEmpty() || !files.in(folder).contains(file)) {
            return false;
        }
        String text = StandardCharsets.ISO_8859_1.decode(files.content(file)).toString();
        return earlier.stream()
                .anyMatch(former -> text.contains(former.topicId().toString()));
    }

    /** At the end of a move between data folders, the copy is the only log for a moment. */
    private boolean isOwnFolder(Path folder) {
        String name = folder.getFileName().toString();
        return name.startsWith(id.folderName()) && (name.equals(id.folderName()) || name.endsWith("-future"));
    }

    private boolean isSetAside(Path folder) {
        String name = folder.getFileName().toString();
        return name.startsWith(id.folderName() + ".") && name.endsWith("-stray");
    }

    private List<SimulatedHost> replicas() {
        return cluster.metadata().of(id).replicas().toList().stream()
                .map(cluster::host)
                .toList();
    }

    /** The segments and the files of cut records. */
    private List<ByteBuffer> keptOn(List<SimulatedHost> hosts) {
        return hosts.stream()
                .flatMap(host -> filesOn(
                        host,
                        folder -> isOwnFolder(folder) || isSetAside(folder),
                        file -> file.toString().contains(".log")
                                && !file.toString().endsWith(".deleted"))
                        .stream())
                .toList();
    }

    /** Checks that each batch is still on some disk. */
    void checkKept() {
        List<ByteBuffer> files = keptOn(cluster.hosts());
        Stream.concat(Stream.of(history), dropped.stream()).forEach(batches -> {
            long missing = batches.firstMissingIn(files);
            if (missing < batches.end()) {
                throw new AssertionError("the last copy of a committed batch was removed: " + id + " at " + missing
                        + cluster.checks().describe());
            }
        });
        // A start cuts off what follows damage in unflushed records. That may be the last source for another replica.
        if (areAllDamaged && history.firstMissingOf(inSomeLog()) < end) {
            giveUp();
        }
    }

    /** True if the host has cut off committed batches to follow a leader. */
    boolean areCutOn(SimulatedHost host) {
        return dropped.stream()
                .anyMatch(batches -> !batches.foundIn(
                                filesOn(host, file -> file.toString().endsWith(".diverged")))
                        .isEmpty());
    }

    /** The offsets of the batches that some replica has in its log. */
    private NavigableSet<Long> inSomeLog() {
        NavigableSet<Long> left = new TreeSet<>();
        for (SimulatedHost host : replicas()) {
            NavigableSet<Long> found = history.foundIn(filesOn(host, StoredFiles::isSegment));
            left.addAll(spoiled.contains(host.id) ? found : found.headSet(history.firstMissingOf(found)));
        }
        return left;
    }

    /** Forgets the batches whose last copy a fault has just destroyed. */
    void countSurvivors() {
        NavigableSet<Long> left = inSomeLog();
        long intact = history.firstMissingOf(left);
        if (intact < end && (intact <= lastSpoiledOffset || left.higher(intact) != null)) {
            giveUp();
        } else if (intact < end) {
            // What a power failure leaves behind a torn page is no part of any log.
            cluster.clients().lose(this, () -> history.cutAt(intact));
            restartAt(ledEpoch + 1);
        }
        forgetDestroyed();
        areAllDamaged = !spoiled.isEmpty() && replicas().stream().allMatch(host -> intactTo(host) < end);
    }

    /**
     * Notes the partition's replicas. A leader may ask for the end of a move just before all new replicas lose their
     * power. The old replica is then deleted after that failure, and not before it.
     */
    void assigned(PartitionRegistration now) {
        boolean hasLeaderEnded = cluster.running(now.leader())
                .filter(SimulatedProcess::hasServed)
                .isEmpty();
        if (now.replicas().size() < replicaCount && now.hasLeader() && hasLeaderEnded) {
            countSurvivors();
        } else if (now.replicas().size() < cluster.plan().nodes()) {
            forgetDestroyed();
        }
        replicaCount = now.replicas().size();
    }

    /** Forgets the dropped batches that no replica has. An operator who removes a replica removes its cut records too. */
    private void forgetDestroyed() {
        dropped.forEach(batches -> batches.all().keySet().retainAll(batches.foundIn(keptOn(replicas()))));
    }

    private void dropFrom(long offset, int epoch) {
        cluster.clients().lose(this, () -> dropped.add(history.cutAt(offset)));
        restartAt(epoch);
    }

    private void restartAt(int epoch) {
        cluster.log().trace(id + " loses the offsets from " + history.end() + " to " + end);
        end = history.end();
        firstEpoch = epoch;
        checkedTo.clear();
    }

    void giveUp() {
        isBeyondRepair = true;
        dropFrom(0, ledEpoch);
    }

    /** True if the replicas that the metadata calls in sync must have the whole history. */
    boolean bindsInSync(PartitionRegistration now) {
        return !isBeyondRepair && now.leaderEpoch() <= ledEpoch;
    }
}
