package io.ottla.controller.image;

import io.ottla.controller.image.Footprint.Part;
import io.ottla.controller.image.SecurityImage.ScramUser;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.AccessControlEntryRecord;
import io.ottla.wire.record.metadata.ClientQuotaRecord;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.DelegationTokenRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RemoveAccessControlEntryRecord;
import io.ottla.wire.record.metadata.RemoveDelegationTokenRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.RemoveUserScramCredentialRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import io.ottla.wire.record.metadata.UserScramCredentialRecord;

/**
 * Keeps the {@link Footprint} up to date with one record. It weighs the entry that the record names, in the images
 * before and after the record. So the footprint depends on the metadata alone, and not on its history.
 */
final class FootprintChange {
    private FootprintChange() {}

    static Footprint of(ApiMessage record, ClusterImage before, ClusterImage after) {
        return switch (record.apiKey()) {
            case TopicRecord.API_KEY ->
                before.footprint().plus(Part.TOPICS, EntryBytes.ofTopic(((TopicRecord) record).name()));
            case PartitionRecord.API_KEY -> {
                PartitionRecord partition = (PartitionRecord) record;
                yield ofPartition(partition.topicId(), partition.partitionId(), before, after);
            }
            case PartitionChangeRecord.API_KEY -> {
                PartitionChangeRecord change = (PartitionChangeRecord) record;
                yield change.replicas() == null
                        ? before.footprint()
                        : ofPartition(change.topicId(), change.partitionId(), before, after);
            }
            case RemoveTopicRecord.API_KEY ->
                without(before.topics().topic(((RemoveTopicRecord) record).topicId()), before);
            case ConfigRecord.API_KEY -> ofConfig((ConfigRecord) record, before, after);
            case ClientQuotaRecord.API_KEY -> ofQuota((ClientQuotaRecord) record, before, after);
            case AccessControlEntryRecord.API_KEY -> ofAcl(((AccessControlEntryRecord) record).id(), before, after);
            case RemoveAccessControlEntryRecord.API_KEY ->
                ofAcl(((RemoveAccessControlEntryRecord) record).id(), before, after);
            case UserScramCredentialRecord.API_KEY -> {
                UserScramCredentialRecord credential = (UserScramCredentialRecord) record;
                yield ofUser(new ScramUser(credential.mechanism(), credential.name()), before, after);
            }
            case RemoveUserScramCredentialRecord.API_KEY -> {
                RemoveUserScramCredentialRecord removal = (RemoveUserScramCredentialRecord) record;
                yield ofUser(new ScramUser(removal.mechanism(), removal.name()), before, after);
            }
            case DelegationTokenRecord.API_KEY -> ofToken(((DelegationTokenRecord) record).tokenId(), before, after);
            case RemoveDelegationTokenRecord.API_KEY ->
                ofToken(((RemoveDelegationTokenRecord) record).tokenId(), before, after);
            // An aborted transaction brings back an earlier image, with its footprint.
            default -> after.footprint();
        };
    }

    private static Footprint ofPartition(Uuid topicId, int partitionId, ClusterImage before, ClusterImage after) {
        TopicImage topic = after.topics().topic(topicId);
        PartitionRegistration was = before.topics().partition(topicId, partitionId);
        Footprint others = was == null ? before.footprint() : plus(before.footprint(), topic, was, -1);
        return plus(others, topic, topic.partition(partitionId), 1);
    }

    private static Footprint plus(Footprint sums, TopicImage topic, PartitionRegistration partition, int count) {
        int replicas = partition.replicas().size();
        return sums.plus(Part.TOPICS, count * EntryBytes.ofPartition(replicas))
                .plusOnEach(partition.replicas(), count * EntryBytes.ofReplica(topic.name(), replicas));
    }

    private static Footprint without(TopicImage topic, ClusterImage before) {
        ConfigResource resource = ConfigResource.topic(topic.name());
        Footprint left = before.footprint()
                .plus(Part.TOPICS, -EntryBytes.ofTopic(topic.name()))
                .plus(Part.TOPIC_CONFIGS, -EntryBytes.ofResource(resource, before.configs()));
        for (var config : before.configs().of(resource).entrySet()) {
            left = left.plus(
                    Part.TOPIC_CONFIGS, -EntryBytes.ofConfig(resource.type(), config.getKey(), config.getValue()));
        }
        for (PartitionRegistration partition : topic.partitions().values()) {
            left = plus(left, topic, partition, -1);
        }
        return left;
    }

    private static Footprint ofConfig(ConfigRecord record, ClusterImage before, ClusterImage after) {
        ConfigResource.Type type = ConfigResource.Type.of(record.resourceType());
        ConfigResource resource = new ConfigResource(type, record.resourceName());
        long moreBytes = EntryBytes.ofResource(resource, after.configs())
                - EntryBytes.ofResource(resource, before.configs())
                + EntryBytes.ofConfig(type, record.name(), record.value())
                - EntryBytes.ofConfig(
                        type, record.name(), before.configs().of(resource).get(record.name()));
        return before.footprint().plus(partOf(type), moreBytes);
    }

    private static Part partOf(ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> Part.TOPIC_CONFIGS;
            case BROKER, BROKER_LOGGER, UNKNOWN -> Part.BROKER_CONFIGS;
            case GROUP -> Part.GROUP_CONFIGS;
            case CLIENT_METRICS -> Part.SUBSCRIPTIONS;
        };
    }

    private static Footprint ofQuota(ClientQuotaRecord record, ClusterImage before, ClusterImage after) {
        ClientQuotasImage.Entity entity = ClientQuotasImage.entityOf(record);
        long moreBytes = EntryBytes.ofQuotas(entity, after.quotas()) - EntryBytes.ofQuotas(entity, before.quotas());
        return before.footprint().plus(Part.QUOTAS, moreBytes);
    }

    private static Footprint ofAcl(Uuid id, ClusterImage before, ClusterImage after) {
        long moreBytes = EntryBytes.ofAcl(id, after.security()) - EntryBytes.ofAcl(id, before.security());
        return before.footprint().plus(Part.ACLS, moreBytes);
    }

    private static Footprint ofUser(ScramUser user, ClusterImage before, ClusterImage after) {
        long moreBytes = EntryBytes.ofUser(user, after.security()) - EntryBytes.ofUser(user, before.security());
        return before.footprint().plus(Part.USERS, moreBytes);
    }

    private static Footprint ofToken(String id, ClusterImage before, ClusterImage after) {
        long moreBytes = EntryBytes.ofToken(id, after.security()) - EntryBytes.ofToken(id, before.security());
        return before.footprint().plus(Part.TOKENS, moreBytes);
    }
}
