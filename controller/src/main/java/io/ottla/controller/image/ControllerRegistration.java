package io.ottla.controller.image;

import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RegisterControllerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * A registered controller (KIP-919). Immutable.
 *
 * @param incarnationId drawn by the controller's process at its start
 * @param zkMigrationReady kept from old logs, without a meaning today
 * @param listeners the listeners, by name
 * @param features the range of supported levels by feature name
 * @param rack the rack of a dedicated controller. A node that is also a broker has its rack in the broker's registration
 */
public record ControllerRegistration(
        int id,
        Uuid incarnationId,
        boolean zkMigrationReady,
        TreePMap<String, ListenerEndpoint> listeners,
        TreePMap<String, FeatureRange> features,
        Optional<String> rack) {

    /** The feature by which a node says that it is only a controller. It exists only in registrations. */
    public static final String NO_BROKER_FEATURE = "ottla.no.broker";

    /** A controller without a rack. */
    public ControllerRegistration(
            int id,
            Uuid incarnationId,
            boolean zkMigrationReady,
            TreePMap<String, ListenerEndpoint> listeners,
            TreePMap<String, FeatureRange> features) {
        this(id, incarnationId, zkMigrationReady, listeners, features, Optional.empty());
    }

    static ControllerRegistration of(RegisterControllerRecord record) {
        TreePMap<String, ListenerEndpoint> listeners = TreePMap.empty();
        for (RegisterControllerRecord.ControllerEndpoint endpoint : record.endPoints()) {
            listeners = listeners.plus(
                    endpoint.name(),
                    new ListenerEndpoint(
                            endpoint.name(), endpoint.host(), endpoint.port(), endpoint.securityProtocol()));
        }
        TreePMap<String, FeatureRange> features = TreePMap.empty();
        for (RegisterControllerRecord.ControllerFeature feature : record.features()) {
            features = features.plus(
                    feature.name(), new FeatureRange(feature.minSupportedVersion(), feature.maxSupportedVersion()));
        }
        return new ControllerRegistration(
                record.controllerId(),
                record.incarnationId(),
                record.zkMigrationReady(),
                listeners,
                features,
                ControllerRackField.in(record.unknownTaggedFields()));
    }

    public RegisterControllerRecord toRecord() {
        List<RegisterControllerRecord.ControllerEndpoint> endpoints = new ArrayList<>();
        for (ListenerEndpoint listener : listeners.values()) {
            endpoints.add(new RegisterControllerRecord.ControllerEndpoint()
                    .name(listener.listener())
                    .host(listener.host())
                    .port(listener.port())
                    .securityProtocol(listener.securityProtocol()));
        }
        List<RegisterControllerRecord.ControllerFeature> supported = new ArrayList<>();
        features.forEach((name, range) -> supported.add(new RegisterControllerRecord.ControllerFeature()
                .name(name)
                .minSupportedVersion(range.min())
                .maxSupportedVersion(range.max())));
        return new RegisterControllerRecord()
                .controllerId(id)
                .incarnationId(incarnationId)
                .zkMigrationReady(zkMigrationReady)
                .endPoints(endpoints)
                .features(supported)
                .unknownTaggedFields(ControllerRackField.of(rack));
    }
}
