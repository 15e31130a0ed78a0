package io.ottla.controller.decide;

import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.TeamLedger;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The checked changes to the configurations of one resource, such as a topic. Immutable.
 *
 * @param records the records to write; none when there is an error
 * @param error why the changes are refused
 */
record ConfigChange(List<VersionedRecord> records, Optional<ApiError> error) {
    static final String MIN_INSYNC_REPLICAS = "min.insync.replicas";
    private static final String CORDONED_LOG_DIRS = "cordoned.log.dirs";

    /** Checks the configurations of a topic that is about to be created. */
    static ConfigChange ofNewTopic(ConfigResource resource, Map<String, String> configs, DecisionInput input) {
        SortedMap<String, Optional<String>> changes = new TreeMap<>();
        configs.forEach((key, value) -> changes.put(key, Optional.of(value)));
        return of(resource, changes, true, input);
    }

    /** @param changes the new values by key; an empty one removes the key */
    static ConfigChange of(ConfigResource resource, SortedMap<String, Optional<String>> changes, DecisionInput input) {
        return of(resource, changes, false, input);
    }

    private static ConfigChange of(
            ConfigResource resource,
            SortedMap<String, Optional<String>> changes,
            boolean resourceIsNew,
            DecisionInput input) {
        SortedMap<String, String> before = input.image().configs().of(resource);
        SortedMap<String, String> after = new TreeMap<>(before);
        List<VersionedRecord> records = new ArrayList<>();
        for (Map.Entry<String, Optional<String>> change : changes.entrySet()) {
            String key = change.getKey();
            String value = change.getValue().orElse(null);
            boolean differs = !Optional.ofNullable(before.get(key)).equals(change.getValue());
            // A broker's configuration is written even if it is unchanged. The broker then reloads its files, such as
            // key stores.
            if (!differs && resource.type() != ConfigResource.Type.BROKER) {
                continue;
            }
            Optional<ApiError> refused = refusalOf(resource, key, value, input);
            if (refused.isPresent()) {
                return new ConfigChange(List.of(), refused);
            }
            if (value == null) {
                after.remove(key);
            } else {
                after.put(key, value);
            }
            records.add(new VersionedRecord(
                    new ConfigRecord()
                            .resourceType(resource.type().id())
                            .resourceName(resource.name())
                            .name(key)
                            .value(value),
                    0));
        }
        Optional<ApiError> error = validate(resource, after, before, input)
                .or(() -> resourceIsNew ? Optional.empty() : existence(resource, input))
                .or(() -> resourceIsNew ? Optional.empty() : StateTopics.refusalOfChange(resource, before, after))
                .or(() -> SchemasTopic.refusalOfSettings(resource, records, input));
        if (error.isPresent()) {
            return new ConfigChange(List.of(), error);
        }
        if (!resourceIsNew && (hasKeysOfMirrors(resource, before) || hasKeysOfMirrors(resource, after))) {
            Optional<ApiError> refusal = MirrorChanges.refusal(resource.name(), before, after, input.image());
            if (refusal.isPresent()) {
                return new ConfigChange(List.of(), refusal);
            }
            records.addAll(MirrorChanges.records(resource.name(), before, after, input));
        }
        if (changesMinInsyncReplicas(records) && input.image().features().hasEligibleLeaderReplicas()) {
            records.addAll(EligibleReplicas.cleared(resource, input));
        }
        return new ConfigChange(records, Optional.empty());
    }

    static boolean hasKeysOfMirrors(ConfigResource resource, Map<String, String> configs) {
        return configs.keySet().stream().anyMatch(key -> isOfMirror(resource, key));
    }

    static boolean isOfMirror(ConfigResource resource, String key) {
        return resource.type() == ConfigResource.Type.TOPIC && key.startsWith(OttlaConfigKeys.OF_MIRRORS);
    }

    /** Returns this change, or its refusal by the policy. As in Kafka, the policy sees only the {@code named} keys. */
    ConfigChange checkedBy(Policy policy, ConfigResource resource, Set<String> named) {
        if (error.isPresent()) {
            return this;
        }
        Map<String, String> values = new TreeMap<>();
        for (VersionedRecord record : records) {
            if (record.message() instanceof ConfigRecord config && named.contains(config.name())) {
                values.put(config.name(), config.value());
            }
        }
        Optional<ApiError> refusal = policy.refusal(new Policy.Alteration(resource, values));
        return refusal.isEmpty() ? this : new ConfigChange(List.of(), refusal);
    }

    /** Returns this change, or its refusal by the limits of a team. */
    ConfigChange admittedBy(TeamLedger teams, ConfigResource resource) {
        Optional<ApiError> refusal = teams.admitSettings(resource, records);
        return refusal.isEmpty() ? this : new ConfigChange(List.of(), refusal);
    }

    ConfigChange checkedBy(ProtectedRetention protection, ConfigResource resource) {
        Optional<ApiError> refusal = protection.refusal(resource, this);
        return refusal.isEmpty() ? this : new ConfigChange(List.of(), refusal);
    }

    private static Optional<ApiError> refusalOf(
            ConfigResource resource, String key, String value, DecisionInput input) {
        boolean broker = resource.type() == ConfigResource.Type.BROKER;
        boolean elr = input.image().features().hasEligibleLeaderReplicas();
        if (broker && elr && key.equals(MIN_INSYNC_REPLICAS) && !resource.name().isEmpty()) {
            return invalid("Broker-level " + MIN_INSYNC_REPLICAS + " cannot be altered while ELR is enabled.");
        }
        if (broker && elr && key.equals(MIN_INSYNC_REPLICAS) && value == null) {
            return invalid("Cluster-level " + MIN_INSYNC_REPLICAS + " cannot be removed while ELR is enabled.");
        }
        if (broker && key.equals(CORDONED_LOG_DIRS) && !input.version().hasCordonedDirectories()) {
            return invalid("The " + CORDONED_LOG_DIRS
                    + " configuration value cannot be set because it requires metadata.version >= 4.3-IV0");
        }
        if (value != null && value.getBytes(StandardCharsets.UTF_8).length > Short.MAX_VALUE) {
            return invalid("The configuration value cannot be added because it exceeds the maximum value size of "
                    + Short.MAX_VALUE + " bytes.");
        }
        if (broker && value != null && key.startsWith(Team.KEY)) {
            return Team.refusalOfSetting(resource, key, value).flatMap(ConfigChange::invalid);
        }
        return Optional.empty();
    }

    private static Optional<ApiError> validate(
            ConfigResource resource, Map<String, String> after, Map<String, String> before, DecisionInput input) {
        return ConfigResources.checkName(resource)
                .or(() -> input.rules().configs().rejection(resource, after, before));
    }

    private static Optional<ApiError> existence(ConfigResource resource, DecisionInput input) {
        return switch (resource.type()) {
            case TOPIC -> {
                TopicImage topic = input.image().topics().topic(resource.name());
                yield topic != null
                        ? Optional.empty()
                        : Optional.of(new ApiError(
                                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                "The topic '" + resource.name() + "' does not exist."));
            }
            case BROKER -> {
                boolean known = resource.name().isEmpty() || isNode(Integer.parseInt(resource.name()), input);
                yield known
                        ? Optional.empty()
                        : Optional.of(new ApiError(
                                ErrorCode.BROKER_ID_NOT_REGISTERED, "No node with id " + resource.name() + " found."));
            }
            case BROKER_LOGGER, CLIENT_METRICS, GROUP, UNKNOWN -> Optional.empty();
        };
    }

    private static boolean isNode(int id, DecisionInput input) {
        return id == input.rules().nodeId()
                || input.image().nodes().broker(id) != null
                || input.image().nodes().controllers().containsKey(id);
    }

    private static boolean changesMinInsyncReplicas(List<VersionedRecord> records) {
        return records.stream()
                .anyMatch(record -> record.message() instanceof ConfigRecord config
                        && (config.name().equals(MIN_INSYNC_REPLICAS)
                                || config.name().equals(AutoMinInSync.KEY)));
    }

    private static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_CONFIG, message));
    }
}
