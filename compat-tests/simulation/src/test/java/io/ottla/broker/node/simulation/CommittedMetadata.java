package io.ottla.broker.node.simulation;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The newest metadata that any node has seen committed. Checks that all nodes have one history. */
final class CommittedMetadata {
    private final SimulatedCluster cluster;
    private final Map<Long, Integer> epochs = new HashMap<>();
    private final Map<Integer, ClusterImage> seen = new HashMap<>();
    private ClusterImage image = ClusterImage.empty(ClusterPlan.CLUSTER_ID);
    private Map<PartitionId, PartitionRegistration> partitions = Map.of();
    private long lastChangeOffset;
    private Runnable whenAside = () -> {};

    CommittedMetadata(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    ClusterImage image() {
        return image;
    }

    List<PartitionId> partitions() {
        return List.copyOf(partitions.keySet());
    }

    /** Null if the topic is deleted. */
    PartitionRegistration of(PartitionId id) {
        return partitions.get(id);
    }

    /** True if the newest metadata names the broker as the leader of the partition. */
    boolean leads(int broker, PartitionId id) {
        return of(id) != null && of(id).leader() == broker;
    }

    /** True if a broker no longer leads the partition, but does not know it yet. */
    boolean hasOutdatedLeader(PartitionId id) {
        return cluster.running().stream()
                .map(node -> node.partition(id))
                .anyMatch(partition -> partition != null
                        && partition.leadership().leads()
                        && partition.leadership().epoch() < of(id).leaderEpoch());
    }

    /** True if the node knows the last change of any partition. */
    boolean isKnownTo(SimulatedProcess node) {
        return seen.getOrDefault(node.id, image).applied().offset() >= lastChangeOffset;
    }

    /** Allows another history from now on, since all voters are restored from snapshots. */
    void forgetHistory() {
        epochs.clear();
        seen.clear();
        image = ClusterImage.empty(ClusterPlan.CLUSTER_ID);
        partitions = Map.of();
    }

    /** Takes note of what a node's controller has published. */
    void see(SimulatedProcess node) {
        if (node.threads().controller().isEmpty()) {
            return;
        }
        ClusterImage own = node.threads().controller().get().image();
        if (seen.put(node.id, own) == own || own.applied().offset() < 0) {
            return;
        }
        int epoch = epochs.computeIfAbsent(
                own.applied().offset(), any -> own.applied().epoch());
        if (epoch != own.applied().epoch()) {
            throw new AssertionError(
                    "node " + node.id + " has committed " + own.applied() + ", and another the epoch " + epoch);
        }
        if (own.applied().offset() > image.applied().offset()) {
            cluster.elections().see(own.nodes());
            image = own;
            followPartitions();
        }
    }

    private void followPartitions() {
        Map<PartitionId, PartitionRegistration> before = partitions;
        partitions = new LinkedHashMap<>();
        for (TopicImage topic : image.topics().all()) {
            topic.partitions()
                    .forEach((index, now) -> partitions.put(new PartitionId(topic.name(), topic.id(), index), now));
        }
        before.keySet().stream().filter(id -> of(id) == null).forEach(cluster.checks()::deleted);
        partitions.forEach((id, now) -> {
            if (!now.equals(before.get(id))) {
                lastChangeOffset = image.applied().offset();
                if (cluster.log().traces) {
                    cluster.log().trace("metadata " + lastChangeOffset + ": " + describe(id));
                }
                cluster.checks().changed(id, now);
                cluster.elections().changed(id, before.get(id), now);
                if (now.directories().contains(DirectoryIds.LOST)) {
                    whenAside.run();
                    whenAside = () -> {};
                }
            }
            if (now.hasLeader()
                    && (image.nodes().broker(now.leader()).fenced()
                            || !image.nodes().isOnline(now.leader(), now.directoryOf(now.leader())))) {
                throw new AssertionError("a leader is fenced, or its data folder offline: " + describe(id));
            }
        });
    }

    String describe(PartitionId id) {
        PartitionRegistration now = of(id);
        return "%s leader %d in epoch %d, replicas %s, isr %s, elr %s, last %s, aside %s"
                .formatted(
                        id.folderName(),
                        now.leader(),
                        now.leaderEpoch(),
                        now.replicas(),
                        now.isr(),
                        now.elr(),
                        now.lastKnownElr(),
                        aside(id));
    }

    /** Runs an action once, when a replica steps aside. */
    void whenNextAside(Runnable action) {
        whenAside = action;
    }

    /** The replicas that have reported their logs as lost. */
    List<Integer> aside(PartitionId id) {
        return of(id).replicas().toList().stream()
                .filter(replica -> of(id).directoryOf(replica).equals(DirectoryIds.LOST))
                .toList();
    }

    private List<RecordBatch> logOf(SimulatedHost host) {
        StoredFiles files = host.files();
        return files.segmentsIn(cluster.plan().metadataLog()).stream()
                .flatMap(segment -> files.batches(segment).stream())
                .toList();
    }

    /** True if the host's metadata log has the last committed record. */
    boolean isStoredOn(SimulatedHost host) {
        return logOf(host).stream()
                .anyMatch(
                        batch -> batch.partitionLeaderEpoch() == image.applied().epoch()
                                && batch.lastOffset() >= image.applied().offset());
    }

    /** Checks that no two metadata logs differ at the same offset and epoch. */
    void compareLogs() {
        Map<OffsetAndEpoch, ByteBuffer> known = new HashMap<>();
        for (SimulatedHost host : cluster.hosts()) {
            for (RecordBatch batch : logOf(host)) {
                OffsetAndEpoch place = new OffsetAndEpoch(batch.baseOffset(), batch.partitionLeaderEpoch());
                if (!known.computeIfAbsent(place, any -> batch.bytes()).equals(batch.bytes())) {
                    throw new AssertionError(
                            "the metadata log of node " + host.id + " differs from another at " + place);
                }
            }
        }
    }
}
