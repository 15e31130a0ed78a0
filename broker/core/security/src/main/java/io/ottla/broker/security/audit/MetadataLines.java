package io.ottla.broker.security.audit;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Acl;
import io.ottla.controller.decide.SchemasTopic;
import io.ottla.controller.image.ClientQuotasImage;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.AccessControlEntryRecord;
import io.ottla.wire.record.metadata.ClientQuotaRecord;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.DelegationTokenRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RemoveAccessControlEntryRecord;
import io.ottla.wire.record.metadata.RemoveDelegationTokenRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.RemoveUserScramCredentialRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import io.ottla.wire.record.metadata.UserScramCredentialRecord;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Turns the records of one decision into lines. A record that changes nothing gives no line, and neither does the
 * controller's own bookkeeping. Pure. It has no switch over types, which would slow down the first new topic.
 */
final class MetadataLines {
    private final Actor actor;
    private final ClusterImage before;
    private final List<AuditLine> lines = new ArrayList<>();

    /** A topic's partitions and settings follow in records of their own, and all make one line. */
    private final Map<Uuid, String> newTopics = new HashMap<>();

    private final Map<String, JsonObject> settingsOfNewTopics = new HashMap<>();
    private final Map<Uuid, PartitionRecord> lastNewPartitions = new LinkedHashMap<>();

    private MetadataLines(Actor actor, ClusterImage before) {
        this.actor = actor;
        this.before = before;
    }

    static List<AuditLine> of(Actor actor, ClusterImage before, List<VersionedRecord> records) {
        MetadataLines found = new MetadataLines(actor, before);
        for (VersionedRecord record : records) {
            found.addOfTopics(record.message());
            found.addOfSettings(record.message());
            found.addOfSecurity(record.message());
        }
        found.lastNewPartitions.values().forEach(found::addGrowth);
        return found.lines;
    }

    private void addOfTopics(ApiMessage record) {
        if (record instanceof TopicRecord topic) {
            newTopics.put(topic.topicId(), topic.name());
            settingsOfNewTopics.put(topic.name(), new JsonObject());
        } else if (record instanceof PartitionRecord partition) {
            // The promotion of a mirror writes its partitions anew.
            TopicImage topic = before.topics().topic(partition.topicId());
            if (topic == null || topic.partition(partition.partitionId()) == null) {
                lastNewPartitions.merge(
                        partition.topicId(),
                        partition,
                        (one, other) -> one.partitionId() > other.partitionId() ? one : other);
            }
        } else if (record instanceof PartitionChangeRecord change) {
            addPartition(change);
        } else if (record instanceof RemoveTopicRecord removal) {
            lines.add(actor.did("topic-deleted")
                    .with("topic", before.topics().topic(removal.topicId()).name()));
        }
    }

    private void addGrowth(PartitionRecord last) {
        int count = last.partitionId() + 1;
        String name = newTopics.get(last.topicId());
        if (name == null) {
            TopicImage topic = before.topics().topic(last.topicId());
            lines.add(actor.did("partitions-added")
                    .with("topic", topic.name())
                    .with("from", topic.partitions().size())
                    .with("to", count));
        } else {
            AuditLine created = actor.did("topic-created")
                    .with("topic", name)
                    .with("partitions", count)
                    .with("replicas", last.replicas().size())
                    .with("settings", settingsOfNewTopics.get(name));
            lines.add(actor.user() == null ? created.routine() : created);
        }
    }

    private void addPartition(PartitionChangeRecord change) {
        TopicImage topic = before.topics().topic(change.topicId());
        PartitionRegistration was = topic.partition(change.partitionId());
        PartitionRegistration is = was.merge(change);
        Function<String, AuditLine> line =
                kind -> actor.did(kind).with("topic", topic.name()).with("partition", change.partitionId());
        if (!target(was).equals(target(is))) {
            lines.add(line.apply("replicas-assigned").with("from", target(was)).with("to", target(is)));
        } else if (was.leader() != is.leader()) {
            lines.add(line.apply("leader-elected").with("from", was.leader()).with("to", is.leader()));
        } else if (is.handOver() == HandOver.NEXT_LEADER && was.isr().equals(is.isr())) {
            // The reply, and so this line, waits for the election.
            lines.add(line.apply("leader-elected")
                    .with("from", was.leader())
                    .with("to", is.replicas().get(0)));
        }
    }

    /** The replicas once a move has ended. */
    private static List<Integer> target(PartitionRegistration partition) {
        return partition
                .replicas()
                .filter(id -> !partition.removingReplicas().contains(id))
                .toList();
    }

    private void addOfSettings(ApiMessage record) {
        if (record instanceof ConfigRecord config) {
            addSetting(config);
        } else if (record instanceof ClientQuotaRecord quota) {
            addQuota(quota);
        } else if (record instanceof FeatureLevelRecord feature) {
            short from = before.features().level(feature.name());
            if (from != feature.featureLevel()) {
                lines.add(actor.did("feature-changed")
                        .with("name", feature.name())
                        .with("from", from)
                        .with("to", feature.featureLevel()));
            }
        }
    }

    private void addSetting(ConfigRecord config) {
        var resource = new ConfigResource(ConfigResource.Type.of(config.resourceType()), config.resourceName());
        String from = before.configs().of(resource).get(config.name());
        if (resource.type() == ConfigResource.Type.TOPIC && settingsOfNewTopics.containsKey(resource.name())) {
            settingsOfNewTopics.get(resource.name()).put(config.name(), AuditLine.cut(config.value()));
        } else if (!Objects.equals(from, config.value()) && !config.name().equals(SchemasTopic.DELETED_EPOCH)) {
            lines.add(actor.changedSetting(resource, config.name(), from, config.value()));
        }
    }

    private void addQuota(ClientQuotaRecord quota) {
        ClientQuotasImage.Entity entity = ClientQuotasImage.entityOf(quota);
        Double from = before.quotas().of(entity).get(quota.key());
        Double to = quota.remove() ? null : quota.value();
        if (!Objects.equals(from, to)) {
            JsonObject names = new JsonObject();
            entity.parts()
                    .forEach(part ->
                            names.put(part.type(), AuditLine.cut(part.name().orElse(null))));
            lines.add(actor.did("quota-changed")
                    .with("entity", names)
                    .with("key", quota.key())
                    .with("from", digits(from))
                    .with("to", digits(to)));
        }
    }

    private static String digits(Double limit) {
        return limit != null && Double.isFinite(limit)
                ? BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString()
                : Objects.toString(limit, null);
    }

    private void addOfSecurity(ApiMessage record) {
        if (record instanceof AccessControlEntryRecord acl) {
            lines.add(new AclLines(actor).created(Acl.of(acl)));
        } else if (record instanceof RemoveAccessControlEntryRecord removal) {
            lines.add(
                    new AclLines(actor).deleted(before.security().acls().byId().get(removal.id())));
        } else if (record instanceof UserScramCredentialRecord user) {
            // A request that is repeated has the same salt.
            var name = new SecurityImage.ScramUser(user.mechanism(), user.name());
            if (!SecurityImage.ScramCredential.of(user)
                    .equals(before.security().scram().get(name))) {
                addPassword("password-set", user.name(), user.mechanism());
            }
        } else if (record instanceof RemoveUserScramCredentialRecord user) {
            addPassword("password-deleted", user.name(), user.mechanism());
        } else if (record instanceof DelegationTokenRecord token) {
            lines.add(actor.did("token-set")
                    .with("id", token.tokenId())
                    .with("owner", token.owner())
                    .with("expiryMs", token.expirationTimestamp()));
        } else if (record instanceof RemoveDelegationTokenRecord token) {
            lines.add(actor.did("token-deleted").with("id", token.tokenId()));
        }
    }

    private void addPassword(String change, String user, byte mechanism) {
        lines.add(actor.did(change)
                .with("name", user)
                .with("mechanism", ScramMechanism.of(mechanism).orElseThrow().saslName()));
    }
}
