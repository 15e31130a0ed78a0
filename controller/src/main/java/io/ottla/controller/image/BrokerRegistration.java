package io.ottla.controller.image;

import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * A registered broker and its present state. Immutable.
 *
 * @param id the broker's node id
 * @param epoch the broker epoch: the offset in the log at which this incarnation registered
 * @param incarnationId a random id that the broker's process chooses at its start
 * @param listeners the address of each listener; the key is the listener's name
 * @param features the range of supported levels by feature name
 * @param fenced true for a fenced broker, which leads no partitions and is hidden from clients
 * @param migratingZkBroker kept from old logs; such brokers no longer exist
 * @param directories the ids of its data folders that are online, sorted
 * @param cordonedDirectories the ids of the data folders that get no new replicas; empty until the broker has reported
 *     them
 */
public record BrokerRegistration(
        int id,
        long epoch,
        Uuid incarnationId,
        TreePMap<String, ListenerEndpoint> listeners,
        TreePMap<String, FeatureRange> features,
        Optional<String> rack,
        boolean fenced,
        boolean inControlledShutdown,
        boolean migratingZkBroker,
        List<Uuid> directories,
        Optional<List<Uuid>> cordonedDirectories) {

    /**
     * The feature by which a broker says that it {@link #heals}. It exists only in registrations: it is never finalised,
     * and clients do not see it.
     */
    public static final String HEALING_FEATURE = "ottla.healing";

    /** The feature by which a broker says that it {@link #wantsShortSession}. It, too, exists only in registrations. */
    public static final String SHORT_SESSION_FEATURE = "ottla.short.session";

    /** The feature by which a broker says that it {@link #ignoresCase}, in the same way. */
    public static final String IGNORES_CASE_FEATURE = "ottla.ignores.case";

    /** The feature by which a broker says that it {@link #verifiesLogs}, in the same way. */
    public static final String VERIFIES_FEATURE = "ottla.verifies.logs";

    /** The feature by which a broker says that it {@link #marksCompactions}, in the same way. */
    public static final String MARKS_FEATURE = "ottla.marks.compactions";

    /** The feature by which a broker says that it {@link #notesAbsentLogs}, in the same way. */
    public static final String ABSENT_LOGS_FEATURE = "ottla.absent.logs";

    /** The feature by which a broker says that it {@link #pausesForHandOvers}, in the same way. */
    public static final String HAND_OVER_FEATURE = "ottla.hand.over";

    public static final byte UNFENCE = -1;
    public static final byte FENCE = 1;

    public BrokerRegistration {
        directories = directories.stream().sorted().toList();
        cordonedDirectories = cordonedDirectories.map(List::copyOf);
    }

    static BrokerRegistration of(RegisterBrokerRecord record) {
        TreePMap<String, ListenerEndpoint> listeners = TreePMap.empty();
        for (RegisterBrokerRecord.BrokerEndpoint endpoint : record.endPoints()) {
            listeners = listeners.plus(
                    endpoint.name(),
                    new ListenerEndpoint(
                            endpoint.name(), endpoint.host(), endpoint.port(), endpoint.securityProtocol()));
        }
        TreePMap<String, FeatureRange> features = TreePMap.empty();
        for (RegisterBrokerRecord.BrokerFeature feature : record.features()) {
            features = features.plus(
                    feature.name(), new FeatureRange(feature.minSupportedVersion(), feature.maxSupportedVersion()));
        }
        return new BrokerRegistration(
                record.brokerId(),
                record.brokerEpoch(),
                record.incarnationId(),
                listeners,
                features,
                Optional.ofNullable(record.rack()),
                record.fenced(),
                record.inControlledShutdown(),
                record.isMigratingZkBroker(),
                record.logDirs(),
                Optional.ofNullable(record.cordonedLogDirs()));
    }

    BrokerRegistration merge(BrokerRegistrationChangeRecord change) {
        return new BrokerRegistration(
                id,
                epoch,
                incarnationId,
                listeners,
                features,
                rack,
                switch (change.fenced()) {
                    case UNFENCE -> false;
                    case FENCE -> true;
                    case 0 -> fenced;
                    default ->
                        throw new InvalidRecordException(
                                "broker " + id + ": unknown change of fencing: " + change.fenced());
                },
                switch (change.inControlledShutdown()) {
                    case 1 -> true;
                    case 0 -> inControlledShutdown;
                    default ->
                        throw new InvalidRecordException("broker " + id + ": unknown change of controlled shutdown: "
                                + change.inControlledShutdown());
                },
                migratingZkBroker,
                change.logDirs().isEmpty() ? directories : change.logDirs(),
                change.cordonedLogDirs() == null ? cordonedDirectories : Optional.of(change.cordonedLogDirs()));
    }

    BrokerRegistration withFenced(boolean newFenced) {
        BrokerRegistrationChangeRecord change = new BrokerRegistrationChangeRecord();
        return merge(change.fenced(newFenced ? FENCE : UNFENCE));
    }

    /** Converts this registration to a record in the format of {@code version}. */
    public RegisterBrokerRecord toRecord(MetadataVersion version) {
        List<RegisterBrokerRecord.BrokerEndpoint> endpoints = new ArrayList<>();
        for (ListenerEndpoint listener : listeners.values()) {
            endpoints.add(new RegisterBrokerRecord.BrokerEndpoint()
                    .name(listener.listener())
                    .host(listener.host())
                    .port(listener.port())
                    .securityProtocol(listener.securityProtocol()));
        }
        List<RegisterBrokerRecord.BrokerFeature> supported = new ArrayList<>();
        features.forEach((name, range) -> supported.add(new RegisterBrokerRecord.BrokerFeature()
                .name(name)
                .minSupportedVersion(range.min())
                .maxSupportedVersion(range.max())));
        RegisterBrokerRecord record = new RegisterBrokerRecord()
                .brokerId(id)
                .brokerEpoch(epoch)
                .incarnationId(incarnationId)
                .endPoints(endpoints)
                .features(supported)
                .rack(rack.orElse(null))
                .fenced(fenced)
                .inControlledShutdown(inControlledShutdown);
        if (version.registerBrokerRecordVersion() >= 2) {
            record.isMigratingZkBroker(migratingZkBroker);
        }
        if (version.hasDirectoryAssignment()) {
            record.logDirs(directories);
        }
        if (version.hasCordonedDirectories()) {
            record.cordonedLogDirs(cordonedDirectories.orElse(null));
        }
        return record;
    }

    /** Tells if the broker may lead partitions and be in sync: it is neither fenced nor shutting down. */
    public boolean isActive() {
        return !fenced && !inControlledShutdown;
    }

    /** True from the first step of a controlled shutdown until the fence at its end. */
    public boolean isHandingOver() {
        return inControlledShutdown && !fenced;
    }

    /**
     * Tells if the broker reports its logs while their partitions have no leader. Kafka's brokers do not.
     */
    public boolean heals() {
        return features.containsKey(HEALING_FEATURE);
    }

    /** Tells if the broker verifies and reports its log before a reassignment removes another replica. */
    public boolean verifiesLogs() {
        return heals() && features.containsKey(VERIFIES_FEATURE);
    }

    /** Tells if the broker, as a leader, proposes and obeys each {@link AbsentLog}. */
    public boolean notesAbsentLogs() {
        return features.containsKey(ABSENT_LOGS_FEATURE);
    }

    /** Tells if the broker, as a leader, answers each {@link HandOver}. */
    public boolean pausesForHandOvers() {
        return features.containsKey(HAND_OVER_FEATURE);
    }

    /** Tells if the broker stores up to where it has removed tombstones and markers from each log. */
    public boolean marksCompactions() {
        return features.containsKey(MARKS_FEATURE);
    }

    /** Tells if the broker sends two heartbeats a second, and asks to be fenced soon when they stop. */
    public boolean wantsShortSession() {
        return features.containsKey(SHORT_SESSION_FEATURE);
    }

    /** Tells if file names that differ only in case are the same in one of the broker's data folders. */
    public boolean ignoresCase() {
        return features.containsKey(IGNORES_CASE_FEATURE);
    }

    /** Tells if a replica in {@code directory} can be read and written. */
    public boolean hasOnline(Uuid directory) {
        return DirectoryIds.isOnline(directory, directories);
    }

    /** Tells if at least one of the broker's data folders accepts new replicas. */
    public boolean hasUncordonedDirectory() {
        return directories.isEmpty()
                || cordonedDirectories.isEmpty()
                || !cordonedDirectories.get().containsAll(directories);
    }

    /**
     * The id of the data folder for a new replica. {@link DirectoryIds#MIGRATING} if the broker registered without
     * folder ids. {@link DirectoryIds#UNASSIGNED} if the broker has several folders, and chooses one itself.
     */
    public Uuid defaultDirectory() {
        return switch (directories.size()) {
            case 0 -> DirectoryIds.MIGRATING;
            case 1 -> directories.get(0);
            default -> DirectoryIds.UNASSIGNED;
        };
    }
}
