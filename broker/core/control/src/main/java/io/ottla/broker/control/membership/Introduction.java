package io.ottla.broker.control.membership;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.DefaultsFeature;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The facts that a broker tells the controller about itself when it registers.
 *
 * @param incarnationId a random id for this start
 * @param listeners the addresses at which it can be reached
 * @param features the feature levels that it supports
 * @param logDirs the ids of its data folders
 * @param previousEpoch the broker epoch at its last clean stop, if there was one
 */
public record Introduction(
        int brokerId,
        Uuid incarnationId,
        List<ListenerEndpoint> listeners,
        SortedMap<String, FeatureRange> features,
        Optional<String> rack,
        List<Uuid> logDirs,
        OptionalLong previousEpoch) {

    public Introduction {
        listeners = List.copyOf(listeners);
        logDirs = List.copyOf(logDirs);
    }

    /** The same facts, and the wish to be fenced after a short silence. */
    public Introduction withShortSession() {
        return with(BrokerRegistration.SHORT_SESSION_FEATURE);
    }

    /** The same facts, and that the broker's leaders answer the controller's requests for a hand-over. */
    public Introduction pausingForHandOvers() {
        return with(BrokerRegistration.HAND_OVER_FEATURE);
    }

    /** The same facts, and the defaults for topics in the broker's file. */
    public Introduction withDefaultsOf(BrokerConfigs file) {
        Introduction told = with(DefaultsFeature.nameFor(file));
        return AutoMinInSync.isWanted(file.given()) ? told.with(AutoMinInSync.FEATURE) : told;
    }

    /** The same facts, and that file names ignore case. */
    public Introduction ignoringCase() {
        return with(BrokerRegistration.IGNORES_CASE_FEATURE);
    }

    private Introduction with(String feature) {
        SortedMap<String, FeatureRange> more = new TreeMap<>(features);
        more.put(feature, new FeatureRange((short) 0, (short) 1));
        return new Introduction(brokerId, incarnationId, listeners, more, rack, logDirs, previousEpoch);
    }

    RegisterBroker command(String clusterId) {
        return new RegisterBroker(
                brokerId, clusterId, incarnationId, listeners, features, rack, logDirs, previousEpoch);
    }
}
