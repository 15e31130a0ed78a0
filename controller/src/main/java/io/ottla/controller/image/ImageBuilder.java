package io.ottla.controller.image;

import io.ottla.controller.access.Acl;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.AbortTransactionRecord;
import io.ottla.wire.record.metadata.AccessControlEntryRecord;
import io.ottla.wire.record.metadata.BeginTransactionRecord;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.ClearElrRecord;
import io.ottla.wire.record.metadata.ClientQuotaRecord;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.DelegationTokenRecord;
import io.ottla.wire.record.metadata.EndTransactionRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import io.ottla.wire.record.metadata.FenceBrokerRecord;
import io.ottla.wire.record.metadata.NoOpRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.ProducerIdsRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.RegisterControllerRecord;
import io.ottla.wire.record.metadata.RemoveAccessControlEntryRecord;
import io.ottla.wire.record.metadata.RemoveDelegationTokenRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.RemoveUserScramCredentialRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import io.ottla.wire.record.metadata.UnfenceBrokerRecord;
import io.ottla.wire.record.metadata.UnregisterBrokerRecord;
import io.ottla.wire.record.metadata.UnregisterControllerRecord;
import io.ottla.wire.record.metadata.UserScramCredentialRecord;
import io.ottla.wire.record.metadata.ZkMigrationStateRecord;
import java.util.List;
import java.util.Optional;
import org.pcollections.IntTreePMap;

/**
 * Applies metadata records to a {@link ClusterImage}, one at a time. All images but the empty one are made here. Owned
 * by the controller's thread.
 *
 * <p>The records of a transaction (KIP-868) change {@link #image} before the transaction ends, so that the next
 * decision takes them into account. They change {@link #visible} only when the transaction ends. An abort removes them.
 */
public final class ImageBuilder {
    private ClusterImage image;
    private Optional<ClusterImage> beforeTransaction = Optional.empty();
    private ImageChanges changes = new ImageChanges();

    public ImageBuilder(ClusterImage start) {
        this.image = start;
    }

    /** Returns a second builder with the same image. Its first delta begins with the next record. */
    public ImageBuilder copy() {
        ImageBuilder copy = new ImageBuilder(image);
        copy.beforeTransaction = beforeTransaction;
        return copy;
    }

    /** The image with all applied records, including those of an unfinished transaction. */
    public ClusterImage image() {
        return image;
    }

    /** The image without the records of an unfinished transaction. */
    public ClusterImage visible() {
        return beforeTransaction.orElse(image);
    }

    public boolean inTransaction() {
        return beforeTransaction.isPresent();
    }

    /**
     * The changes since the last call.
     *
     * @param before the image that was visible at the last call
     */
    public ImageDelta takeDelta(ClusterImage before) {
        ImageDelta delta = changes.between(before, visible());
        if (beforeTransaction.isEmpty()) {
            changes = new ImageChanges();
        }
        return delta;
    }

    /** Sets the offset and epoch of the last record that the image includes. */
    public void setApplied(OffsetAndEpoch applied) {
        image = image.withApplied(applied);
        beforeTransaction = beforeTransaction.map(before -> before.withApplied(applied));
    }

    /**
     * Applies one record.
     *
     * @throws InvalidRecordException when the record has an unknown type, or contradicts the image, such as a partition
     *     of an unknown topic
     */
    public void apply(ApiMessage record) {
        ClusterImage before = image;
        change(record);
        image = image.with(FootprintChange.of(record, before, image));
    }

    private void change(ApiMessage record) {
        switch (record.apiKey()) {
            case TopicRecord.API_KEY -> apply((TopicRecord) record);
            case PartitionRecord.API_KEY -> apply((PartitionRecord) record);
            case PartitionChangeRecord.API_KEY -> apply((PartitionChangeRecord) record);
            case RemoveTopicRecord.API_KEY -> apply((RemoveTopicRecord) record);
            case ClearElrRecord.API_KEY -> apply((ClearElrRecord) record);
            case ConfigRecord.API_KEY -> apply((ConfigRecord) record);
            case FeatureLevelRecord.API_KEY -> apply((FeatureLevelRecord) record);
            case RegisterBrokerRecord.API_KEY -> put(BrokerRegistration.of((RegisterBrokerRecord) record));
            case UnregisterBrokerRecord.API_KEY -> apply((UnregisterBrokerRecord) record);
            case BrokerRegistrationChangeRecord.API_KEY -> apply((BrokerRegistrationChangeRecord) record);
            case FenceBrokerRecord.API_KEY -> apply((FenceBrokerRecord) record);
            case UnfenceBrokerRecord.API_KEY -> apply((UnfenceBrokerRecord) record);
            case RegisterControllerRecord.API_KEY -> apply((RegisterControllerRecord) record);
            case UnregisterControllerRecord.API_KEY -> apply((UnregisterControllerRecord) record);
            case ProducerIdsRecord.API_KEY ->
                image = image.withNextProducerId(((ProducerIdsRecord) record).nextProducerId());
            case BeginTransactionRecord.API_KEY -> begin();
            case EndTransactionRecord.API_KEY -> end();
            case AbortTransactionRecord.API_KEY -> abort();
            case NoOpRecord.API_KEY -> {
                // Only moves the log's end.
            }
            case ZkMigrationStateRecord.API_KEY -> {
                // Occurs in clusters that were migrated from ZooKeeper, and has no meaning after the migration.
            }
            default -> applySecurityOrQuota(record);
        }
    }

    private void applySecurityOrQuota(ApiMessage record) {
        SecurityImage security = image.security();
        switch (record) {
            case ClientQuotaRecord quota -> {
                image = image.with(image.quotas().apply(quota));
                changes.noteQuotas();
            }
            case AccessControlEntryRecord acl ->
                put(security.withAcls(security.acls().plus(acl.id(), Acl.of(acl))));
            case RemoveAccessControlEntryRecord removal ->
                put(security.withAcls(security.acls().minus(removal.id())));
            case UserScramCredentialRecord credential ->
                put(security.withScram(security.scram()
                        .plus(
                                new SecurityImage.ScramUser(credential.mechanism(), credential.name()),
                                SecurityImage.ScramCredential.of(credential))));
            case RemoveUserScramCredentialRecord removal ->
                put(security.withScram(
                        security.scram().minus(new SecurityImage.ScramUser(removal.mechanism(), removal.name()))));
            case DelegationTokenRecord token ->
                put(security.withTokens(
                        security.tokens().plus(token.tokenId(), SecurityImage.DelegationToken.of(token))));
            case RemoveDelegationTokenRecord removal ->
                put(security.withTokens(security.tokens().minus(removal.tokenId())));
            default ->
                throw new InvalidRecordException("unknown record type " + record.apiKey() + ": "
                        + record.getClass().getSimpleName());
        }
    }

    private void apply(TopicRecord record) {
        if (image.topics().topic(record.name()) != null || image.topics().topic(record.topicId()) != null) {
            throw new InvalidRecordException(
                    "topic " + record.name() + " with id " + record.topicId() + " exists already");
        }
        TopicImage topic = new TopicImage(record.name(), record.topicId(), IntTreePMap.empty());
        image = image.with(image.topics().withNew(topic));
        changes.noteTopic(record.topicId());
    }

    private void apply(PartitionRecord record) {
        TopicImage topic = topic(record.topicId());
        PartitionRegistration partition = PartitionRegistration.of(record).sharingWith(topic.partition(0));
        put(topic, record.partitionId(), partition);
    }

    private void apply(PartitionChangeRecord record) {
        TopicImage topic = topic(record.topicId());
        PartitionRegistration partition = topic.partition(record.partitionId());
        if (partition == null) {
            throw new InvalidRecordException("topic " + topic.name() + " has no partition " + record.partitionId());
        }
        put(topic, record.partitionId(), partition.merge(record));
    }

    private void apply(RemoveTopicRecord record) {
        TopicImage topic = topic(record.topicId());
        ConfigResource resource = ConfigResource.topic(topic.name());
        changes.noteDeletion(record.topicId(), image.configs().of(resource));
        image = image.with(image.topics().without(topic)).with(image.configs().without(resource));
        changes.noteConfig(resource);
    }

    private void apply(ClearElrRecord record) {
        if (record.topicName().isEmpty()) {
            for (TopicImage topic : image.topics().all()) {
                clearEligibleLeaderReplicas(topic);
            }
            return;
        }
        TopicImage topic = image.topics().topic(record.topicName());
        if (topic == null) {
            throw new InvalidRecordException(
                    "cannot clear the eligible leader replicas of the unknown topic " + record.topicName());
        }
        clearEligibleLeaderReplicas(topic);
    }

    private void clearEligibleLeaderReplicas(TopicImage topic) {
        for (var entry : topic.partitions().entrySet()) {
            PartitionRegistration partition = entry.getValue();
            if (!partition.elr().isEmpty() || !partition.lastKnownElr().isEmpty()) {
                PartitionChangeRecord change = new PartitionChangeRecord()
                        .eligibleLeaderReplicas(List.of())
                        .lastKnownElr(List.of());
                put(topic(topic.id()), entry.getKey(), partition.merge(change));
            }
        }
    }

    private void apply(ConfigRecord record) {
        ConfigResource resource =
                new ConfigResource(ConfigResource.Type.of(record.resourceType()), record.resourceName());
        image = image.with(image.configs().with(resource, record.name(), record.value()));
        changes.noteConfig(resource);
    }

    private void apply(FeatureLevelRecord record) {
        if (record.name().equals(MetadataVersion.FEATURE)) {
            // The constructor throws for levels that this build does not support.
            image = image.with(
                    image.features().with(record.name(), new MetadataVersion(record.featureLevel()).level()));
        } else if (!record.name().equals(FeaturesImage.KRAFT_VERSION)) {
            image = image.with(image.features().with(record.name(), record.featureLevel()));
        }
        changes.noteFeatures();
    }

    private void apply(BrokerRegistrationChangeRecord record) {
        put(broker(record.brokerId(), record.brokerEpoch()).merge(record));
    }

    private void apply(FenceBrokerRecord record) {
        put(broker(record.id(), record.epoch()).withFenced(true));
    }

    private void apply(UnfenceBrokerRecord record) {
        put(broker(record.id(), record.epoch()).withFenced(false));
    }

    private void apply(RegisterControllerRecord record) {
        image = image.with(image.nodes().with(ControllerRegistration.of(record)));
    }

    private void apply(UnregisterBrokerRecord record) {
        image = image.with(image.nodes().without(broker(record.brokerId(), record.brokerEpoch())));
        changes.noteBroker(record.brokerId());
    }

    private void apply(UnregisterControllerRecord record) {
        if (!image.nodes().controllers().containsKey(record.controllerId())) {
            throw new InvalidRecordException("controller " + record.controllerId() + " is not registered");
        }
        image = image.with(image.nodes().withoutController(record.controllerId()));
    }

    private void begin() {
        if (inTransaction()) {
            throw new InvalidRecordException("a transaction begins within another one");
        }
        beforeTransaction = Optional.of(image);
    }

    private void end() {
        checkInTransaction("end");
        beforeTransaction = Optional.empty();
    }

    private void abort() {
        checkInTransaction("abort");
        image = visible();
        beforeTransaction = Optional.empty();
    }

    private void checkInTransaction(String what) {
        if (!inTransaction()) {
            throw new InvalidRecordException("there is no transaction to " + what);
        }
    }

    private TopicImage topic(Uuid id) {
        TopicImage topic = image.topics().topic(id);
        if (topic == null) {
            throw new InvalidRecordException("no topic has the id " + id);
        }
        return topic;
    }

    private BrokerRegistration broker(int id, long epoch) {
        BrokerRegistration broker = image.nodes().broker(id);
        if (broker == null || broker.epoch() != epoch) {
            throw new InvalidRecordException("broker " + id + " is not registered with epoch " + epoch);
        }
        return broker;
    }

    private void put(TopicImage topic, int partitionId, PartitionRegistration partition) {
        image = image.with(image.topics().with(topic, partitionId, partition));
        changes.notePartition(topic.id(), partitionId);
    }

    private void put(BrokerRegistration broker) {
        image = image.with(image.nodes().with(broker));
        changes.noteBroker(broker.id());
    }

    private void put(SecurityImage security) {
        image = image.with(security);
        changes.noteSecurity();
    }
}
