package io.ottla.broker.node.simulation;

import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that a cluster without clients and faults clears away all that it no longer needs. */
record TieredRest(TieredCluster tiered, SimulatedCluster cluster) {
    /** Longer than the time between two surveys of the bucket, and than the life of an unused piece in the cache. */
    private static final int REST_MS = 25_000;

    private static final List<String> LASTING = Stream.of("owner", "topics", "offsets/", "deleted/")
            .map(name -> TieredPlan.PREFIX + "ottla/" + name)
            .toList();

    void check() {
        tiered.await(
                "the disks are within their limits",
                () -> tiered.partitions().stream().allMatch(this::areDisksFreed));
        List<String> forgotten = forgottenTopics();
        rest();
        if (!areCachesEmpty()) {
            // A fetch was still open, and has used its piece after the rest.
            cluster.run(Pace.HURRIED.requestTimeoutMs);
            rest();
        }
        tiered.await("the caches are empty", this::areCachesEmpty);
        tiered.await(
                "old records have expired",
                () -> tiered.partitions().stream()
                        .allMatch(history ->
                                history.leader().filter(this::isWithinRetention).isPresent()));
        try {
            tiered.await(
                    "no orphan is left",
                    () -> orphans().stream().allMatch(key -> forgotten.stream().anyMatch(key::contains)));
        } catch (AssertionError failed) {
            throw new AssertionError(failed.getMessage() + "\n" + orphans(), failed);
        }
    }

    /** The nodes stand still, since their heartbeats would take longer than all else in the run. */
    private void rest() {
        for (SimulatedProcess node : cluster.running()) {
            node.pause(REST_MS);
            node.threads().overlookPause(REST_MS);
        }
        cluster.network().advance(REST_MS - 1);
        cluster.bucket().age(Bucket.ABANDONED_MS);
        cluster.run(Pace.HURRIED.stepMs);
    }

    private boolean areCachesEmpty() {
        return cluster.running().stream().allMatch(node -> node.remoteCacheBytes() == 0);
    }

    /** The ids of deleted topics for which no proof is left. Their objects must stay, like those of a lost cluster. */
    private List<String> forgottenTopics() {
        return tiered.deleted().stream()
                .map(history -> history.id.topicId())
                .filter(id -> cluster.bucket()
                        .find(new RemoteKeys(TieredPlan.PREFIX).tombstone(id))
                        .isEmpty())
                .filter(id -> cluster.running().stream()
                        .noneMatch(node -> node.threads()
                                .controller()
                                .orElseThrow()
                                .deletedTopics()
                                .contains(id)))
                .map(Uuid::toString)
                .toList();
    }

    private boolean isOn() {
        return TieredPlan.isOn(cluster.metadata().image());
    }

    /** A follower's closed segment may reach into its leader's open one. */
    private boolean areDisksFreed(TieredHistory history) {
        return !isOn()
                || history.replicas().stream().allMatch(replica -> {
                    StoredFiles files = replica.node.host.files();
                    return files.segmentsIn(replica.log.folder()).stream()
                                    .mapToLong(file -> files.content(file).limit())
                                    .sum()
                            <= tiered.plan.localBytes() + 2 * TieredPlan.SEGMENT_BYTES;
                });
    }

    /** Segments that overlap may count as one. */
    private boolean isWithinRetention(UntieredLog leader) {
        long bytes = leader.bytesFrom(leader.log.logStartOffset());
        TieredPlan plan = tiered.plan;
        return plan.retentionMs() >= 0
                ? bytes == 0 || isHeldByFutureStamp(leader, bytes)
                : plan.retentionBytes() < 0 || bytes <= 2 * (plan.retentionBytes() + TieredPlan.SEGMENT_BYTES);
    }

    /** Without a majority of clocks, a broker stamps its markers with the later time. The log stays from that segment on. */
    private static boolean isHeldByFutureStamp(UntieredLog leader, long bytes) {
        return leader.from(leader.log.logStartOffset()).stream()
                .filter(batch -> batch.isControl() && batch.maxTimestamp() > leader.node.steadyMs())
                .anyMatch(marker -> bytes - leader.bytesFrom(marker.baseOffset()) <= TieredPlan.SEGMENT_BYTES);
    }

    private Set<String> orphans() {
        Set<String> keys = new TreeSet<>(cluster.bucket().below("").keySet());
        keys.removeIf(key -> LASTING.stream().anyMatch(key::startsWith));
        if (isOn()) {
            tiered.partitions()
                    .forEach(history -> history.leader().ifPresent(leader -> removeNeeded(keys, history, leader)));
        } else {
            for (TieredHistory history : tiered.partitions()) {
                keys.removeIf(key -> key.contains(history.id.topicId().toString()) && key.endsWith(".erased"));
            }
        }
        return keys;
    }

    private static void removeNeeded(Set<String> keys, TieredHistory history, UntieredLog leader) {
        keys.removeIf(key -> key.startsWith(TieredPlan.PREFIX + "ottla/" + history.id.topicId()));
        history.uploaded.segments().forEach((stem, batches) -> {
            if (batches.getLast().nextOffset() > leader.log.logStartOffset()) {
                keys.removeIf(key -> key.startsWith(stem));
            }
        });
    }
}
