package io.ottla.controller.decide;

import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.record.metadata.ClearElrRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the records for changes of the rules about eligible leader replicas (ELR): of {@code min.insync.replicas}, or
 * of the feature itself.
 *
 * <p>A partition without a leader must remember through such a change which replicas may lead it. Kafka writes no
 * records for that, and the partition may stay without a leader when these replicas return.
 */
final class EligibleReplicas {
    private static final String ALL_TOPICS = "";

    private EligibleReplicas() {}

    /**
     * Clears the ELR for a change of {@code min.insync.replicas}. With a lower value, the leader may commit records that
     * these replicas lack. A partition without in-sync replicas commits nothing, so its eligible replicas join the ISR.
     *
     * @param resource the whole cluster, or a topic. A new topic is not in the image yet
     */
    static List<VersionedRecord> cleared(ConfigResource resource, DecisionInput input) {
        boolean isOfTopic = resource.type() == ConfigResource.Type.TOPIC;
        List<VersionedRecord> records = new ArrayList<>();
        records.add(new VersionedRecord(new ClearElrRecord().topicName(isOfTopic ? resource.name() : ALL_TOPICS), 0));
        TopicsImage topics = input.image().topics();
        if (topics.counts().leaderless() == 0) {
            return records;
        }
        if (!isOfTopic) {
            topics.all().forEach(topic -> records.addAll(kept(topic, input.version())));
        } else if (topics.topic(resource.name()) != null) {
            records.addAll(kept(topics.topic(resource.name()), input.version()));
        }
        return records;
    }

    /** Clears the ELR of the partitions that other brokers lead, when a broker that lacks {@link AutoMinInSync} registers. */
    static List<VersionedRecord> clearedForBroker(int brokerId, DecisionInput input) {
        List<VersionedRecord> records = new ArrayList<>();
        for (TopicImage topic : input.image().topics().all()) {
            topic.partitions().forEach((id, partition) -> {
                if (partition.hasLeader()
                        && partition.leader() != brokerId
                        && !partition.elr().isEmpty()) {
                    PartitionChangeRecord change = new PartitionChangeRecord()
                            .topicId(topic.id())
                            .partitionId(id)
                            .eligibleLeaderReplicas(List.of());
                    records.add(new VersionedRecord(change, input.version().partitionRecordVersion()));
                }
            });
        }
        return records;
    }

    private static List<VersionedRecord> kept(TopicImage topic, MetadataVersion version) {
        List<VersionedRecord> records = new ArrayList<>();
        topic.partitions().forEach((id, partition) -> {
            boolean hasEligible =
                    !partition.elr().isEmpty() || !partition.lastKnownElr().isEmpty();
            if (partition.isr().isEmpty() && hasEligible) {
                PartitionChangeRecord change = new PartitionChangeRecord()
                        .topicId(topic.id())
                        .partitionId(id)
                        .isr(partition.elr().toList())
                        .lastKnownElr(partition.lastKnownElr().toList());
                records.add(new VersionedRecord(change, version.partitionRecordVersion()));
            }
        });
        return records;
    }

    /** Updates the partitions without a leader if the feature is switched on or off. */
    static List<VersionedRecord> switched(boolean isOn, MetadataVersion version, ClusterImage image) {
        List<VersionedRecord> records = new ArrayList<>();
        if (isOn == image.features().hasEligibleLeaderReplicas()) {
            return records;
        }
        for (TopicImage topic : image.topics().all()) {
            topic.partitions().forEach((id, partition) -> {
                Optional<PartitionChangeRecord> change = isOn ? withElr(partition) : withoutElr(partition);
                change.ifPresent(record -> records.add(new VersionedRecord(
                        record.topicId(topic.id()).partitionId(id), version.partitionRecordVersion())));
            });
        }
        return records;
    }

    /** With the feature, a replica leaves the ISR when it returns from a crash. It then leads as last known leader. */
    private static Optional<PartitionChangeRecord> withElr(PartitionRegistration partition) {
        if (partition.hasLeader() || partition.isr().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new PartitionChangeRecord().lastKnownElr(partition.isr().toList()));
    }

    /** Without the feature, only in-sync replicas may lead. */
    private static Optional<PartitionChangeRecord> withoutElr(PartitionRegistration partition) {
        ReplicaList awaited = partition.elr().isEmpty() ? partition.lastKnownElr() : partition.elr();
        ReplicaList isr = partition.isr().isEmpty() ? awaited.filter(partition.replicas()::contains) : partition.isr();
        if (partition.hasLeader() || awaited.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PartitionChangeRecord()
                .isr(isr.toList())
                .eligibleLeaderReplicas(List.of())
                .lastKnownElr(List.of()));
    }
}
