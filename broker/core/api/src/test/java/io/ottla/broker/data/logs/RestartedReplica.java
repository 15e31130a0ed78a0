package io.ottla.broker.data.logs;

import io.ottla.broker.api.Requests;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.dirs.FolderLedger;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** For tests: a broker of a cluster, with one of the two replicas of a partition. Each record gets a segment. */
final class RestartedReplica {
    static final String TOPIC = "topic";

    private static final int HERE = SimulatedBroker.NODE_ID;
    private static final int OTHER = 2;

    SimulatedBroker broker;
    SimulatedDisk disk = SimulatedBroker.emptyDisk(1);

    private final Random random = new Random(1);
    private Uuid topicId;
    private long brokerEpoch;
    private Path folder;

    /** Starts the broker as the leader, and commits three records. */
    RestartedReplica() {
        start(ClusterImage.empty("cluster-of-the-test"));
        register();
        createTopic();
        append("a", "b", "c");
    }

    void createTopic() {
        topicId = broker.applyTopic(TOPIC, 0, "internal.segment.bytes", "100");
        publish(new PartitionRecord()
                .topicId(topicId)
                .partitionId(0)
                .replicas(List.of(HERE, OTHER))
                .isr(List.of(HERE))
                .leader(HERE)
                .leaderEpoch(0)
                .partitionEpoch(0));
        folder = log().folder();
    }

    void deleteTopic() {
        broker.deleteTopic(topicId);
    }

    void append(String... values) {
        new Requests(broker).appendAll(TOPIC, 0, values);
    }

    PartitionLog log() {
        return broker.partition(TOPIC, 0).log();
    }

    LogTrust trust() {
        return log().health().trust();
    }

    boolean registersAsClean() {
        return broker.cleanShutdownEpoch.isPresent()
                && !broker.service.ledgers().doubtsCleanStop();
    }

    // The cluster.

    /** Registers the running broker, which leaves the in-sync replicas. */
    void register() {
        register(broker.incarnationId, BrokerRegistration.HEALING_FEATURE);
    }

    /** Lets the metadata show that a broker with this feature has run, which has left the ledgers unchanged. */
    void registerOtherRun(String feature) {
        register(new Uuid(5, random.nextLong()), feature);
    }

    private void register(Uuid incarnationId, String feature) {
        if (topicId != null) {
            broker.apply(change(OTHER));
        }
        publish(new RegisterBrokerRecord()
                .brokerId(HERE)
                .brokerEpoch(++brokerEpoch)
                .incarnationId(incarnationId)
                .fenced(false)
                .features(List.of(
                        new RegisterBrokerRecord.BrokerFeature().name(feature).maxSupportedVersion((short) 1))));
    }

    /** The first replica leads. */
    void setInSync(Integer... replicas) {
        publish(change(replicas));
    }

    private PartitionChangeRecord change(Integer... inSync) {
        return new PartitionChangeRecord()
                .topicId(topicId)
                .partitionId(0)
                .isr(List.of(inSync))
                .leader(inSync[0]);
    }

    private void publish(ApiMessage record) {
        broker.apply(record);
        broker.publishWithoutSettling();
        broker.settle();
    }

    // Ends and starts.

    RestartedReplica stop() {
        broker.stop(brokerEpoch);
        return this;
    }

    RestartedReplica kill() {
        disk = disk.afterKill();
        return this;
    }

    /** Cuts the power at a moment when all records are flushed. */
    RestartedReplica losePower() {
        log().flushes().flushAll();
        disk = disk.afterPowerLoss();
        return this;
    }

    /** Opens the logs, but does not register yet. */
    RestartedReplica start() {
        start(broker.service.views().current().image());
        return this;
    }

    private void start(ClusterImage image) {
        Map<String, String> configs = Map.of(SimulatedBroker.CONTROLLERS, "controller.test:9093");
        broker = SimulatedBroker.join(
                disk, new SimulatedBroker.Setup(HERE, 1, configs, 1_000_000, random), image, Set.of());
    }

    // Files, in the folder where the log was created.

    Path ledger() {
        return folder.resolveSibling(FolderLedger.FILE_NAME);
    }

    RestartedReplica deleteLog() {
        new PendingDeletions.Deletion(folder.getParent(), List.of(folder), 0).run(disk);
        return this;
    }

    RestartedReplica deleteSegment(long baseOffset) throws IOException {
        for (SegmentFileName.Kind kind : SegmentFileName.Kind.values()) {
            disk.delete(folder.resolve(SegmentFileName.of(baseOffset, kind)));
        }
        return this;
    }

    RestartedReplica cutSegment(long baseOffset, int sizeBytes) throws IOException {
        Path path = folder.resolve(SegmentFileName.of(baseOffset, SegmentFileName.Kind.LOG));
        try (DiskFile file = disk.open(path, Disk.Mode.WRITE)) {
            file.truncate(sizeBytes);
        }
        return this;
    }
}
