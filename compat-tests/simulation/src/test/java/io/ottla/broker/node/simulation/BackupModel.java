package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.data.partition.MirrorOffsets;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Each batch that the saved topics have ever committed, and what a point owes by that. Compares restored logs with it. */
final class BackupModel {
    static final String LEDGER = "ledger";

    /** A part of each new name. Only this model checks such topics. */
    static final String RENAMED = ".as-of.";

    private final SimulatedCluster cluster;
    private final Map<PartitionId, NavigableMap<Long, RecordBatch>> logs = new LinkedHashMap<>();
    private final NavigableMap<Long, Promise> promises = new TreeMap<>();

    /**
     * The committed ends at the beginning of a run.
     *
     * @param leaderEpochs those that the controller had committed then
     * @param hasDeposedCoordinator true if a deposed leader still claimed the transactions' states then
     */
    private record Promise(
            Map<PartitionId, Long> ends, Map<PartitionId, Integer> leaderEpochs, boolean hasDeposedCoordinator) {}

    BackupModel(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.checks().alsoSee(this::see);
    }

    private void see(SimulatedProcess node) {
        for (PartitionId id : promises.isEmpty() ? cluster.metadata().partitions() : List.copyOf(logs.keySet())) {
            Partition partition = node.partition(id);
            if (partition != null && node.hasServed() && !id.topic().startsWith("__")) {
                var log = logs.computeIfAbsent(id, first -> new TreeMap<>());
                log.putAll(committedFrom(endOf(log), partition));
            }
        }
    }

    private static long endOf(NavigableMap<Long, RecordBatch> log) {
        return log.isEmpty() ? 0 : log.lastEntry().getValue().nextOffset();
    }

    static NavigableMap<Long, RecordBatch> committedFrom(long offset, Partition partition) {
        NavigableMap<Long, RecordBatch> batches = new TreeMap<>();
        long end = partition.highWatermark();
        for (long at = Math.max(offset, partition.log().logStartOffset()); at < end; ) {
            List<RecordBatch> read =
                    Records.batches((LogSlice) partition.log().read(at, 1 << 20, AtLeast.ONE_BATCH, end));
            read.forEach(batch -> batches.put(batch.baseOffset(), batch));
            at = read.isEmpty() ? end : endOf(batches);
        }
        return batches;
    }

    /** Notes that a run begins. */
    void promise() {
        Map<PartitionId, Long> ends = new HashMap<>();
        logs.forEach((id, log) -> ends.put(id, endOf(log)));
        List<PartitionId> all = cluster.metadata().partitions();
        Map<PartitionId, Integer> epochs = new HashMap<>();
        all.forEach(id -> epochs.put(id, cluster.metadata().of(id).leaderEpoch()));
        boolean isDeposed = all.stream()
                .anyMatch(id -> id.topic().equals("__transaction_state")
                        && cluster.metadata().hasOutdatedLeader(id));
        promises.put(cluster.network().nowMs(), new Promise(ends, epochs, isDeposed));
    }

    /** Checks the restored log of a partition in a point that has its topic in full. */
    void check(Point point, SavedTopic topic, Partition restored, BackupCommands.Course course) {
        var id = new PartitionId(
                topic.name(), topic.facts().id(), restored.name().partition());
        SavedLog saved = topic.logs().get(id.partition());
        var all = committedFrom(0, restored).headMap(MirrorOffsets.copiedEnd(restored), false);
        var copied = all.headMap(saved.endOffset(), false);
        var wanted = logs.get(id).headMap(saved.endOffset(), false);
        String what = restored + " from the point " + point.outline().timeMs();
        assertThat(MirrorOffsets.copiedEnd(restored))
                .as("the end of %s", what)
                .isEqualTo(saved.endOffset() + saved.open().size());
        if (topic.facts().hasCleanupPolicy("compact")) {
            checkKeys(id, valuesOf(copied), wanted, course);
        } else {
            // Retention goes on in the restored topic.
            long start = id.topic().equals(KeyedWriter.TOPIC)
                    ? Math.max(saved.startOffset(), restored.log().logStartOffset())
                    : 0;
            assertThat(crcsOf(copied, 0)).as("the batches of %s", what).isEqualTo(crcsOf(wanted, start));
        }
        Promise promise = promises.floorEntry(point.outline().timeMs()).getValue();
        boolean isOfDeposedLeader = course.wasBlind()
                && saved.tail().leaderEpoch() < promise.leaderEpochs().get(id);
        if (saved.endOffset() < promise.ends().get(id)) {
            excuse(
                    isOfDeposedLeader,
                    Excuse.BACKUP_OF_DEPOSED_LEADER,
                    what + " ends at " + saved.endOffset() + ", before "
                            + promise.ends().get(id));
        }
        if (id.topic().equals(LEDGER)) {
            boolean mayEndEarly = isOfDeposedLeader || (course.wasBlind() && promise.hasDeposedCoordinator());
            for (long offset : lackedCommits(id, all, committedBy(promise))) {
                excuse(
                        mayEndEarly && !committedIn(wanted).contains(offset),
                        Excuse.BACKUP_OF_DEPOSED_LEADER,
                        what + " lacks the commit of the batch at " + offset);
            }
        }
    }

    private void excuse(boolean applies, Excuse excuse, String what) {
        if (!applies) {
            throw new AssertionError(what);
        }
        cluster.excuses().use(excuse, what);
    }

    /** Each key has its latest value. A deleted one may have a former value only if the point's own run has warned of that. */
    private void checkKeys(
            PartitionId id,
            Map<String, Long> restored,
            NavigableMap<Long, RecordBatch> log,
            BackupCommands.Course course) {
        Map<String, Long> wanted = valuesOf(log);
        assertThat(restored).as("the restored keys of %s", id).containsAllEntriesOf(wanted);
        restored.forEach((key, offset) -> {
            if (!wanted.containsKey(key)) {
                excuse(
                        course.warnedOf("Deleted keys may return", id)
                                && KeyedWriter.keyOf(log.get(offset)).equals(key),
                        Excuse.SLOW_BACKUP,
                        "the deleted key '" + key + "' of " + id + " is restored at offset " + offset);
            }
        });
    }

    /**
     * Checks that no transaction stays open, and that none commits that has not committed at the source. Returns the
     * offsets of the owed batches that a consumer does not get.
     */
    private List<Long> lackedCommits(PartitionId id, NavigableMap<Long, RecordBatch> restored, Set<String> owed) {
        Map<Long, ByteBuffer> bytes = new TreeMap<>();
        restored.forEach((offset, batch) -> bytes.put(offset, batch.bytes()));
        List<Long> committed = TransactionHistory.committed(bytes);
        assertThat(committed).as("the committed batches of %s", id).isSubsetOf(committedIn(logs.get(id)));
        return logs.get(id).values().stream()
                .filter(batch -> !batch.isControl() && owed.contains(transactionOf(batch)))
                .map(RecordBatch::baseOffset)
                .filter(offset -> !committed.contains(offset))
                .toList();
    }

    /** The transactions that had a commit marker in any partition. */
    private Set<String> committedBy(Promise promise) {
        Set<String> names = new HashSet<>();
        logs.forEach((id, log) -> {
            if (id.topic().equals(LEDGER)) {
                committedIn(log.headMap(promise.ends().get(id), false))
                        .forEach(offset -> names.add(transactionOf(log.get(offset))));
            }
        });
        return names;
    }

    private static List<Long> committedIn(NavigableMap<Long, RecordBatch> log) {
        Set<Long> withMarker = new HashSet<>();
        Map<Long, ByteBuffer> ended = new TreeMap<>();
        for (RecordBatch batch : log.descendingMap().values()) {
            if (batch.isControl() || withMarker.contains(batch.producerId())) {
                withMarker.add(batch.producerId());
                ended.put(batch.baseOffset(), batch.bytes());
            }
        }
        return TransactionHistory.committed(ended);
    }

    private static String transactionOf(RecordBatch batch) {
        String record = Records.values(new BufferRecords(batch.bytes())).getFirst();
        return record.substring(record.indexOf(':') + 1);
    }

    private static List<String> crcsOf(NavigableMap<Long, RecordBatch> log, long start) {
        return log.values().stream()
                .filter(batch -> batch.baseOffset() >= start && batch.recordCount() > 0)
                .map(batch -> batch.baseOffset() + ":" + batch.crc())
                .toList();
    }

    private static Map<String, Long> valuesOf(NavigableMap<Long, RecordBatch> log) {
        return KeyedWriter.values(log.values().stream(), 0);
    }
}
