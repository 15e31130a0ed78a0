package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.cli.restore.tier.RemoteRestore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The bucket at one moment. A new cluster that restores it must get a prefix of each log, with all that was uploaded. */
final class TieredRestore {
    private final TieredCluster former;
    private final boolean wasEverOff;
    private final Map<String, SimulatedBucket.Content> objects;

    /** The last uploaded batch on the latest branch of each partition. */
    private final Map<PartitionId, RecordBatch> newest = new LinkedHashMap<>();

    TieredRestore(TieredCluster former) {
        this.former = former;
        former.cluster.log().trace("the bucket is copied");
        objects = new TreeMap<>(former.cluster.bucket().below(""));
        // No check follows a deleted topic, but an outdated leader may have moved its start.
        former.deleted().forEach(history -> history.starts.allowAll());
        wasEverOff = former.partitions().stream().anyMatch(history -> history.starts.wasEverOff());
        for (TieredHistory history : former.partitions()) {
            if (!wasEverOff) {
                history.uploaded.segments().values().stream()
                        .map(List::getLast)
                        .max(Comparator.comparingInt(RecordBatch::partitionLeaderEpoch)
                                .thenComparingLong(RecordBatch::lastOffset))
                        .ifPresent(batch -> newest.put(history.id, batch));
            }
        }
    }

    void check() {
        try (TieredCluster next = new TieredCluster(former.plan, former.cluster.random())) {
            next.succeed(former);
            SimulatedBucket bucket = next.cluster.bucket();
            objects.forEach(bucket::put);
            // All simulated clusters have the same id.
            bucket.put(TieredPlan.PREFIX + "ottla/owner", new SimulatedBucket.Content(Records.bytes("former"), 0));
            next.cluster.start();
            String problems = restore(next.cluster);
            assertThat(problems).as("the problems of the restore").isEqualTo("[]");
            newest.forEach((id, batch) -> checkEnd(next, next.historyOf(id), batch));
            next.checkService();
        }
    }

    private String restore(SimulatedCluster cluster) {
        return new SimulatedCommand(cluster, (command, out) -> {
                    var bucket = new Bucket(
                            new SimulatedStore(cluster, 0, command::sleep, () -> false),
                            new RemoteKeys(TieredPlan.PREFIX));
                    out.accept(new RemoteRestore(bucket, command, command, cluster.random(), cluster.log()::trace)
                            .run(new RemoteRestore.Order(choice(bucket), true, false, Set.of("topic")))
                            .toString());
                })
                .result();
    }

    /** A deleted topic may lack its tombstone, and have the latest upload. The operator then names the living one. */
    private List<String> choice(Bucket bucket) throws IOException {
        Set<Uuid> ids = bucket.topics().keySet();
        ids.removeAll(bucket.tombstones().keySet());
        return ids.size() < 2
                ? List.of()
                : newest.keySet().stream()
                        .map(id -> id.topic() + "-" + id.topicId())
                        .toList();
    }

    private static void checkEnd(TieredCluster next, TieredHistory history, RecordBatch last) {
        assertThat(next.cluster.metadata().partitions())
                .as("the restored partitions")
                .contains(history.id);
        next.await("the restored replicas are in sync", history::isInSync);
        for (UntieredLog replica : history.replicas()) {
            if (!replica.has(last)
                    && (history.starts.mustKeep(last) || replica.log.logStartOffset() < last.nextOffset())) {
                throw new AssertionError("a restored log lacks " + last + ": " + replica);
            }
            if (replica.log.lastStableOffset() < replica.log.logEndOffset()) {
                throw new AssertionError("a restored log has an open transaction: " + replica);
            }
        }
    }
}
