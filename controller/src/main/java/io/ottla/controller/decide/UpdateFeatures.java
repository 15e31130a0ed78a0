package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.FeaturesImage;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Controller command: changes the finalised levels of features (KIP-584). One invalid update prevents all others.
 *
 * <p>The level of {@code kraft.version} can only rise from 0 to 1. At level 1, the voters are in the metadata log
 * instead of the settings.
 *
 * @param updates if a feature has several updates, the last one counts, as in Kafka
 * @param validateOnly checks the request and writes nothing
 */
public record UpdateFeatures(List<Update> updates, boolean validateOnly) implements Command<UpdateFeatures.Done> {
    private static final short ELR_DEPENDS_ON = 23;

    /** The direction in which a level may change. */
    public enum UpgradeType {
        UNKNOWN,
        UPGRADE,
        SAFE_DOWNGRADE,
        UNSAFE_DOWNGRADE;

        /** The type for a code of the protocol; {@link #UNKNOWN} when there is none. */
        public static UpgradeType of(byte code) {
            return code > 0 && code < values().length ? values()[code] : UNKNOWN;
        }
    }

    public record Update(String feature, short level, UpgradeType type) {}

    /** All updates are valid. They are written, unless {@code validateOnly} is set. */
    public record Done() {}

    public UpdateFeatures {
        Map<String, Update> byFeature = new LinkedHashMap<>();
        updates.forEach(update -> byFeature.put(update.feature(), update));
        updates = List.copyOf(byFeature.values());
    }

    @Override
    public Decision<Done> decide(DecisionInput input) {
        List<VersionedRecord> records = new ArrayList<>();
        Optional<Short> kraftVersion = Optional.empty();
        for (Update update : updates) {
            Optional<String> problem = problem(update, input);
            if (problem.isPresent()) {
                return Decision.reject(
                        ErrorCode.INVALID_UPDATE_VERSION,
                        "The update failed for all features since the following feature had an error: "
                                + problem.get());
            }
            if (update.feature().equals(FeaturesImage.KRAFT_VERSION)) {
                kraftVersion = Optional.of(update.level()).filter(level -> level > input.kraftVersion());
            } else {
                if (update.feature().equals(FeaturesImage.ELIGIBLE_LEADER_REPLICAS_VERSION) && update.level() > 0) {
                    records.addAll(minInsyncReplicasForAll(input));
                }
                records.add(new VersionedRecord(
                        new FeatureLevelRecord().name(update.feature()).featureLevel(update.level()), 0));
            }
        }
        records.addAll(changesOfPartitions(input));
        return validateOnly ? Decision.reply(new Done()) : Decision.atomic(records, new Done(), kraftVersion);
    }

    /** These records come last: they may need the {@code metadata.version} that another update sets. */
    private List<VersionedRecord> changesOfPartitions(DecisionInput input) {
        return updates.stream()
                .filter(update -> update.feature().equals(FeaturesImage.ELIGIBLE_LEADER_REPLICAS_VERSION))
                .findFirst()
                .map(update -> EligibleReplicas.switched(update.level() > 0, versionAfter(input), input.image()))
                .orElse(List.of());
    }

    /** The {@code metadata.version} once the updates are written. */
    private MetadataVersion versionAfter(DecisionInput input) {
        return updates.stream()
                .filter(update -> update.feature().equals(MetadataVersion.FEATURE))
                .findFirst()
                .map(update -> new MetadataVersion(update.level()))
                .orElse(input.version());
    }

    private Optional<String> problem(Update update, DecisionInput input) {
        short current = update.feature().equals(FeaturesImage.KRAFT_VERSION)
                ? input.kraftVersion()
                : input.image().features().level(update.feature());
        if (update.type() == UpgradeType.UNKNOWN) {
            return invalid(update, "The controller does not support the given upgrade type.");
        }
        if (update.level() < 0) {
            return invalid(update, "A feature version cannot be less than 0.");
        }
        Optional<String> unsupported = unsupported(update, input);
        if (unsupported.isPresent()) {
            return invalid(update, unsupported.get());
        }
        if (update.level() < current && update.type() == UpgradeType.UPGRADE) {
            return invalid(
                    update,
                    "Can't downgrade the version of this feature without setting the upgrade type to either safe or"
                            + " unsafe downgrade.");
        }
        if (update.level() > current && update.type() != UpgradeType.UPGRADE) {
            return invalid(update, "Can't downgrade to a newer version.");
        }
        return switch (update.feature()) {
            case MetadataVersion.FEATURE -> metadataDowngrade(update, input);
            case FeaturesImage.KRAFT_VERSION -> kraftVersionChange(update, input.voters());
            case FeaturesImage.ELIGIBLE_LEADER_REPLICAS_VERSION -> elrDependency(update, input);
            default ->
                input.rules().features().supported().containsKey(update.feature())
                        ? Optional.empty()
                        : invalid(update, "No feature has this name.");
        };
    }

    private static Optional<String> kraftVersionChange(Update update, VoterFacts voters) {
        if (update.level() < voters.kraftVersion()) {
            return invalid(update, "Can't downgrade the version of this feature.");
        }
        if (update.level() > voters.kraftVersion() && !voters.unreadyIds().isEmpty()) {
            return invalid(
                    update,
                    "The voters " + voters.unreadyIds() + " have not told the active controller that they support it."
                            + " Start them, with Ottla or with Kafka 4.1 or later, and try again in a few seconds.");
        }
        return Optional.empty();
    }

    /** Checks that every registered node supports the level, and that every static voter is registered. */
    private static Optional<String> unsupported(Update update, DecisionInput input) {
        ClusterImage image = input.image();
        Optional<String> problem = unsupported(
                update,
                "Local controller " + input.rules().nodeId(),
                input.rules().features().supported());
        for (BrokerRegistration broker : image.nodes().allBrokers()) {
            problem = problem.or(() -> unsupported(update, "Broker " + broker.id(), broker.features()));
        }
        for (ControllerRegistration controller : image.nodes().controllers().values()) {
            if (controller.id() != input.rules().nodeId()) {
                problem = problem.or(() -> unsupported(update, "Controller " + controller.id(), controller.features()));
            }
        }
        return problem.or(() -> unregisteredVoter(input));
    }

    private static Optional<String> unregisteredVoter(DecisionInput input) {
        if (!input.version().hasControllerRegistration()) {
            return Optional.empty();
        }
        return input.voters().staticIds().stream()
                .filter(id -> id != input.rules().nodeId()
                        && !input.image().nodes().controllers().containsKey(id))
                .findFirst()
                .map(id -> "Controller " + id + " has not registered, so its features are unknown. Start it first.");
    }

    private static Optional<String> unsupported(Update update, String who, Map<String, FeatureRange> supported) {
        FeatureRange range = supported.getOrDefault(update.feature(), FeatureRange.DISABLED);
        if (range.contains(update.level())) {
            return Optional.empty();
        }
        return Optional.of(
                range.max() == 0 ? who + " does not support this feature." : who + " only supports versions " + range);
    }

    /** Refuses a lower metadata.version if the format of records has changed since that version. */
    private static Optional<String> metadataDowngrade(Update update, DecisionInput input) {
        MetadataVersion current = input.version();
        MetadataVersion wanted = new MetadataVersion(update.level());
        if (wanted.compareTo(current) >= 0 || !MetadataVersion.recordsDiffer(current, wanted)) {
            return Optional.empty();
        }
        String reason = update.type() == UpgradeType.UNSAFE_DOWNGRADE
                ? "Unsafe metadata downgrade is not supported in this version."
                : "Refusing to perform the requested downgrade because it might delete metadata information.";
        return Optional.of("Unsupported metadata.version downgrade from " + current + " to " + wanted + ". " + reason);
    }

    private Optional<String> elrDependency(Update update, DecisionInput input) {
        return update.level() == 0 || versionAfter(input).level() >= ELR_DEPENDS_ON
                ? Optional.empty()
                : invalid(
                        update,
                        update.feature() + " could not be set to " + update.level() + " because it depends on "
                                + MetadataVersion.FEATURE + " level " + ELR_DEPENDS_ON);
    }

    /**
     * Sets {@code min.insync.replicas} for the whole cluster, and removes the values of single brokers. Eligible leader
     * replicas need the same value on all brokers. It comes from this controller's file, and not from a dynamic value of
     * the broker that happens to share its node.
     */
    private static List<VersionedRecord> minInsyncReplicasForAll(DecisionInput input) {
        List<VersionedRecord> records = new ArrayList<>();
        ClusterImage image = input.image();
        if (!image.configs().ofCluster().containsKey(ConfigChange.MIN_INSYNC_REPLICAS)) {
            String value = input.rules()
                    .configs()
                    .effectiveTopicValue(
                            ConfigChange.MIN_INSYNC_REPLICAS,
                            Map.of(),
                            input.rules().nodeId(),
                            ClusterImage.empty(image.clusterId()));
            records.add(Activation.minInsyncReplicas("", value));
        }
        image.configs().byResource().forEach((resource, values) -> {
            boolean ofOneBroker = resource.type() == ConfigResource.Type.BROKER
                    && !resource.name().isEmpty();
            if (ofOneBroker && values.containsKey(ConfigChange.MIN_INSYNC_REPLICAS)) {
                records.add(Activation.minInsyncReplicas(resource.name(), null));
            }
        });
        return records;
    }

    private static Optional<String> invalid(Update update, String message) {
        return Optional.of(
                "Invalid update version " + update.level() + " for feature " + update.feature() + ". " + message);
    }
}
