package io.ottla.controller.decide;

import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.FeaturesImage;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * Controller command: registers a new broker, or a new start of a known broker. The broker begins fenced. The reply is
 * the broker epoch.
 *
 * <p>Nodes of different releases may found a cluster together, and any of them may write its first feature levels. So
 * until the first group of any type is used, a broker that lacks share groups or streams groups turns them off.
 * Controllers without these features also admit such brokers while the levels are on, as they are in folders from Kafka.
 * Until the upgrade of that cluster is complete, its brokers may restart on either release.
 *
 * @param clusterId the cluster id in the broker's own files
 * @param incarnationId a random id, new at each start of the broker
 * @param listeners the addresses of the broker
 * @param features the supported levels by feature name; must include {@code metadata.version}
 * @param logDirs the ids of the broker's online data folders
 * @param previousBrokerEpoch the broker epoch before this start, if the broker stopped cleanly; otherwise empty
 */
public record RegisterBroker(
        int brokerId,
        String clusterId,
        Uuid incarnationId,
        List<ListenerEndpoint> listeners,
        SortedMap<String, FeatureRange> features,
        Optional<String> rack,
        List<Uuid> logDirs,
        OptionalLong previousBrokerEpoch)
        implements BrokerCommand<Long> {
    private static final String TOPIC_OF_GROUPS = "__consumer_offsets";

    public RegisterBroker {
        listeners = List.copyOf(listeners);
        logDirs = List.copyOf(logDirs);
    }

    @Override
    public Decision<Long> decide(DecisionInput input) {
        BrokerRegistration existing = input.image().nodes().broker(brokerId);
        Optional<ApiError> error = check(existing, input);
        if (error.isPresent()) {
            return new Decision.Rejected<>(error.get());
        }
        boolean same = existing != null && existing.incarnationId().equals(incarnationId);
        PartitionUpdates updates = new PartitionUpdates(input);
        if (!same) {
            cleanUpAfter(existing, input, updates);
        }
        BrokerRegistration registration = registration(same ? existing : null, input);
        if (existing == null) {
            input.sessions().youngTopics().extendTo(brokerId, registration.defaultDirectory(), input, updates);
        }
        MetadataVersion version = input.version();
        List<VersionedRecord> records = updates.records();
        if (!features.containsKey(AutoMinInSync.FEATURE) && AutoMinInSync.isOn(input.image())) {
            records.addAll(EligibleReplicas.clearedForBroker(brokerId, input));
        }
        for (String feature : featuresToTurnOff(input.image())) {
            records.add(
                    new VersionedRecord(new FeatureLevelRecord().name(feature).featureLevel((short) 0), 0));
        }
        // The registration comes last. A failure that loses some of these records thus loses the registration, too. The
        // broker then registers again, and the lost records are written anew.
        records.add(new VersionedRecord(registration.toRecord(version), version.registerBrokerRecordVersion()));
        long registeredAt = input.nextOffset() + records.size() - 1;
        return Decision.of(
                records,
                registration.epoch(),
                new SessionChange.Registered(
                        brokerId, registration.epoch(), same, registeredAt, registration.wantsShortSession()));
    }

    @Override
    public List<VersionedRecord> decideAhead(List<TopicPartition> partitions, DecisionInput input) {
        BrokerRegistration existing = input.image().nodes().broker(brokerId);
        PartitionUpdates updates = new PartitionUpdates(input, partitions);
        if (existing != null
                && !existing.incarnationId().equals(incarnationId)
                && check(existing, input).isEmpty()) {
            cleanUpAfter(existing, input, updates);
        }
        return updates.records();
    }

    private Optional<ApiError> check(BrokerRegistration existing, DecisionInput input) {
        return checkIdentity(existing, input)
                .or(() -> checkDirectories(input.image()))
                .or(() -> checkFeatures(input));
    }

    private BrokerRegistration registration(BrokerRegistration sameIncarnation, DecisionInput input) {
        TreePMap<String, ListenerEndpoint> byName = TreePMap.empty();
        for (ListenerEndpoint listener : listeners) {
            byName = byName.plus(listener.listener(), listener);
        }
        return new BrokerRegistration(
                brokerId,
                sameIncarnation == null ? input.nextOffset() : sameIncarnation.epoch(),
                incarnationId,
                byName,
                TreePMap.from(features),
                rack,
                sameIncarnation == null || sameIncarnation.fenced(),
                sameIncarnation != null && sameIncarnation.inControlledShutdown(),
                false,
                input.version().hasDirectoryAssignment() ? logDirs : List.of(),
                Optional.empty());
    }

    private void cleanUpAfter(BrokerRegistration existing, DecisionInput input, PartitionUpdates updates) {
        // If a data folder is gone, its replicas begin again with empty logs. The metadata does not always tell which
        // replicas these are, so all replicas of the broker count as unclean.
        boolean hasKeptRecords = hasStoppedCleanly(existing) && logDirs.containsAll(existing.directories());
        if (input.image().features().hasEligibleLeaderReplicas() && !hasKeptRecords) {
            updates.brokerWentUncleanly(brokerId);
        } else {
            updates.brokerGoes(brokerId);
        }
    }

    private boolean hasStoppedCleanly(BrokerRegistration existing) {
        return existing != null
                && previousBrokerEpoch.isPresent()
                && previousBrokerEpoch.getAsLong() == existing.epoch();
    }

    /**
     * Tells if this process has probably replaced one that ended together with the controllers. A process locks its data
     * folders and binds its ports, so the new one could not have both otherwise. A copy of the whole machine passes too.
     * The old process then gives up its partitions when it reads the new registration, and takes its id back. Brokers
     * that do not heal might do neither.
     */
    private boolean hasTakenOver(BrokerRegistration existing, DecisionInput input) {
        return existing.heals()
                && input.sessions().mayHaveEndedUnseen(brokerId)
                && !Collections.disjoint(logDirs, existing.directories())
                && listeners.containsAll(existing.listeners().values());
    }

    private Optional<ApiError> checkIdentity(BrokerRegistration existing, DecisionInput input) {
        if (!clusterId.equals(input.image().clusterId())) {
            return error(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "Expected cluster ID " + input.image().clusterId() + ", but got cluster ID " + clusterId);
        }
        // After a clean stop, the old process does nothing more. The new process need not wait until the old session
        // ends. In Kafka, the new process must wait.
        if (existing != null
                && !existing.incarnationId().equals(incarnationId)
                && !hasStoppedCleanly(existing)
                && !hasTakenOver(existing, input)
                && !input.sessions().wasReplacedEarly(brokerId, incarnationId, input.nowMs())
                && input.sessions().isValid(brokerId, existing.epoch(), input.nowMs())) {
            return error(
                    ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                    "Another broker is registered with that broker id. If the broker was recently restarted this should"
                            + " self-resolve once the heartbeat manager expires the broker's session.");
        }
        return Optional.empty();
    }

    private Optional<ApiError> checkDirectories(ClusterImage image) {
        if (!image.metadataVersion().hasDirectoryAssignment()) {
            return Optional.empty();
        }
        if (logDirs.isEmpty()) {
            return error(ErrorCode.INVALID_REGISTRATION, "No directories specified in request");
        }
        if (logDirs.stream().anyMatch(DirectoryIds::isReserved)) {
            return error(ErrorCode.INVALID_REGISTRATION, "Reserved directory ID in request");
        }
        if (new HashSet<>(logDirs).size() != logDirs.size()) {
            return error(ErrorCode.INVALID_REGISTRATION, "Duplicate directory ID in request");
        }
        for (BrokerRegistration other : image.nodes().allBrokers()) {
            for (Uuid directory : logDirs) {
                if (other.id() != brokerId && other.directories().contains(directory)) {
                    return error(
                            ErrorCode.INVALID_REGISTRATION,
                            "Broker " + other.id() + " is already registered with directory " + directory);
                }
            }
        }
        return Optional.empty();
    }

    private List<String> featuresToTurnOff(ClusterImage image) {
        return image.topics().topic(TOPIC_OF_GROUPS) == null ? lackingTypesOfGroups(image) : List.of();
    }

    /** Tells if this broker, or another that runs, is already registered without the feature. */
    private boolean isDoneWithout(String feature, ClusterImage image) {
        return image.nodes().allBrokers().stream()
                .filter(broker -> broker.id() == brokerId || !broker.fenced())
                .anyMatch(broker -> !broker.features().containsKey(feature));
    }

    private List<String> lackingTypesOfGroups(ClusterImage image) {
        List<String> lacking = new ArrayList<>();
        for (String feature : List.of(FeaturesImage.SHARE_VERSION, FeaturesImage.STREAMS_VERSION)) {
            if (image.features().level(feature) > 0 && !features.containsKey(feature)) {
                lacking.add(feature);
            }
        }
        return lacking;
    }

    private Optional<ApiError> checkFeatures(DecisionInput input) {
        if (!features.containsKey(MetadataVersion.FEATURE)) {
            return error(
                    ErrorCode.INVALID_REGISTRATION,
                    "Request features do not contain '" + MetadataVersion.FEATURE + "'");
        }
        FeaturesImage finalised = input.image().features();
        SortedMap<String, Short> levels =
                new TreeMap<>(input.rules().features().effectiveLevels(finalised, input.kraftVersion()));
        levels.keySet().removeAll(featuresToTurnOff(input.image()));
        for (String feature : lackingTypesOfGroups(input.image())) {
            if (isDoneWithout(feature, input.image())) {
                levels.remove(feature);
            }
        }
        features.keySet().forEach(name -> levels.putIfAbsent(name, (short) 0));
        for (Map.Entry<String, Short> entry : levels.entrySet()) {
            FeatureRange range = features.getOrDefault(entry.getKey(), FeatureRange.DISABLED);
            if (!range.contains(entry.getValue())) {
                return error(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "Unable to register because the broker does not support finalized version " + entry.getValue()
                                + " of " + entry.getKey() + ". The broker wants a version between " + range.min()
                                + " and " + range.max() + ", inclusive.");
            }
        }
        return Optional.empty();
    }

    private static Optional<ApiError> error(ErrorCode code, String message) {
        return Optional.of(new ApiError(code, message));
    }
}
