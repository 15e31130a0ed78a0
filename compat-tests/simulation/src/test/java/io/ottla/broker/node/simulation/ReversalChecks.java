package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.configdef.Fork;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The checks of one reversal, in one partition. Each batch of the topic has one record. */
final class ReversalChecks {
    private final DrillSite old;
    private final DrillSite source;
    private final PartitionId id;
    private final Set<SimulatedHost> formerHosts = new HashSet<>();
    /** The old site's committed records, as its last leader before the cut had them. */
    private NavigableMap<Long, Entry> before = new TreeMap<>();

    private List<Long> seenShape = List.of();
    private int seenEpoch;
    private long longestEnd;

    /** The parts of a batch that neither a copy nor compaction changes. */
    private record Entry(long timestampMs, long producerId, boolean isMarker, String key) {
        static Entry of(RecordBatch batch) {
            return new Entry(batch.maxTimestamp(), batch.producerId(), batch.isControl(), KeyedWriter.keyOf(batch));
        }
    }

    private record Replica(SimulatedHost host, Partition partition) {
        PartitionLog log() {
            return partition.log();
        }

        Stream<RecordBatch> batchesIn(String suffix) {
            return host.files().in(log().folder()).stream()
                    .filter(file -> file.toString().endsWith(suffix))
                    .flatMap(file -> host.files().batches(file).stream())
                    .filter(batch -> batch.recordCount() > 0);
        }

        Stream<RecordBatch> committedFrom(long offset) {
            return batchesIn(".log")
                    .filter(batch -> batch.baseOffset() >= offset && batch.baseOffset() < log().highWatermark());
        }

        /** All records; of a compacted log, the last committed value of each key. */
        NavigableMap<Long, Entry> contentFrom(long offset) {
            if (!partition.settings().log().cleanup().compacts()) {
                return entriesOf(committedFrom(offset));
            }
            Map<Long, ByteBuffer> batches = new TreeMap<>();
            committedFrom(offset).forEach(batch -> batches.put(batch.baseOffset(), batch.bytes()));
            Map<String, RecordBatch> latest = new TreeMap<>();
            for (long committed : TransactionHistory.committed(batches)) {
                RecordBatch batch = RecordBatch.at(batches.get(committed), 0);
                latest.put(KeyedWriter.keyOf(batch), batch);
            }
            return entriesOf(latest.values().stream().filter(batch -> !KeyedWriter.isTombstone(batch)));
        }
    }

    ReversalChecks(DrillSite old, DrillSite source, PartitionId id) {
        this.old = old;
        this.source = source;
        this.id = id;
    }

    private static NavigableMap<Long, Entry> entriesOf(Stream<RecordBatch> batches) {
        NavigableMap<Long, Entry> entries = new TreeMap<>();
        batches.forEach(batch -> entries.put(batch.baseOffset(), Entry.of(batch)));
        return entries;
    }

    /** Called after each turn of a shard at the old site. */
    void see(SimulatedProcess node) {
        Partition partition = node.partition(id);
        if (partition == null
                || !partition.leadership().leads()
                || partition.leadership().epoch() < seenEpoch
                || partition
                        .settings()
                        .mirror()
                        .filter(TopicMirror::isReversing)
                        .isEmpty()) {
            return;
        }
        PartitionLog log = partition.log();
        List<Long> shape = List.of(log.logStartOffset(), log.highWatermark(), log.sizeBytes());
        seenEpoch = partition.leadership().epoch();
        longestEnd = Math.max(longestEnd, log.logEndOffset());
        if (!shape.equals(seenShape)) {
            seenShape = shape;
            before = entriesOf(new Replica(node.host, partition).committedFrom(log.logStartOffset()));
        }
    }

    /** Called after each step. The saved records stay on a host that loses its replica. */
    void noteHosts() {
        formerHosts.addAll(old.hostsOf(id));
    }

    private List<Replica> replicasAt(DrillSite site) {
        PartitionId there = site.partitions().get(id.partition());
        return site.hostsOf(there).stream()
                .map(host -> new Replica(
                        host, host.process().map(node -> node.partition(there)).orElse(null)))
                .toList();
    }

    private List<Replica> all() {
        return Stream.concat(replicasAt(source).stream(), replicasAt(old).stream())
                .toList();
    }

    /** True if all replicas at both sites have the same end, and no open transaction. */
    boolean isSettled() {
        List<Replica> all = all();
        return all.stream()
                .allMatch(each -> each.partition() != null
                        && each.partition().leadership().leaderId() >= 0
                        && each.partition().leadership().inSync()
                        && each.log().lastStableOffset() == each.log().logEndOffset()
                        && each.log().logEndOffset() == all.getFirst().log().logEndOffset());
    }

    Fork fork() {
        return old.keys().orElseThrow().forks().get(id.partition());
    }

    void checkEqual() {
        long start = all().stream()
                .mapToLong(each -> each.log().logStartOffset())
                .max()
                .orElseThrow();
        Map<Long, Entry> wanted = all().getFirst().contentFrom(start);
        all().forEach(each -> assertThat(each.contentFrom(start)).as("%s", this).isEqualTo(wanted));
    }

    void checkSaved() {
        Map<Long, Entry> own = before.tailMap(fork().offset());
        assertThat(fork().ownOffsets()).as("the count of %s", this).isBetween((long) own.size(), longestEnd);
        if (formerHosts.stream().noneMatch(SimulatedHost::isGone)) {
            Set<Map.Entry<Long, Entry>> unsaved = new HashSet<>(own.entrySet());
            old.cluster().hosts().stream()
                    .filter(formerHosts::contains)
                    .flatMap(this::savedOn)
                    .forEach(batch -> unsaved.remove(Map.entry(batch.baseOffset(), Entry.of(batch))));
            assertThat(unsaved).as("unsaved records of %s", this).isEmpty();
        }
    }

    private Stream<RecordBatch> savedOn(SimulatedHost host) {
        return host.files()
                .below(StoredFiles.ROOT)
                .filter(file -> file.toString().endsWith(".reversed")
                        && file.getParent().getFileName().toString().startsWith(id.folderName()))
                .flatMap(file -> host.files().batches(file).stream())
                .filter(batch -> batch.recordCount() > 0);
    }

    /** For a topic that keeps all records. One that was copied again would have a new epoch. */
    void checkNothingCopiedAgain() {
        // After the promotion, writers at both sites may append equal records at one offset. These are two records.
        int promotedEpoch = source.keys().orElseThrow().source().promotedEpoch();
        Map<Long, Entry> theirs = entriesOf(replicasAt(source)
                .getFirst()
                .committedFrom(0)
                .filter(batch -> batch.partitionLeaderEpoch() < promotedEpoch));
        // Records that the old site has lost must be copied again, and so must those after them.
        long firstLost = theirs.keySet().stream()
                .filter(offset -> before.lowerKey(offset) != null && !before.containsKey(offset))
                .findFirst()
                .orElse(Long.MAX_VALUE);
        long shared = before.headMap(firstLost).entrySet().stream()
                .takeWhile(each -> each.getValue().equals(theirs.get(each.getKey())))
                .count();
        int firstEpoch = old.keys().orElseThrow().source().firstEpoch();
        for (Replica each : replicasAt(old)) {
            assertThat(each.committedFrom(0)
                            .filter(batch -> batch.partitionLeaderEpoch() < firstEpoch)
                            .count())
                    .as("kept records of %s", this)
                    .isGreaterThanOrEqualTo(shared);
        }
    }

    @Override
    public String toString() {
        return old.cluster().metadata().describe(id) + ", " + old.keys() + ", stable offsets and ends "
                + all().stream()
                        .map(each -> each.partition() == null
                                ? "offline"
                                : each.log().lastStableOffset() + "/"
                                        + each.log().logEndOffset())
                        .toList();
    }
}
