package io.ottla.controller.driver;

import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.Activation;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.decide.RegisterController;
import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.controller.decide.partition.PeriodicElection;
import io.ottla.controller.decide.partition.SkipLostDecisions;
import io.ottla.controller.decide.token.RemoveExpiredTokens;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.record.VersionedRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the work of a node that was elected as the active controller. Owned by the controller's thread. */
final class ControllerActivation {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerActivation.class);

    /** No broker has this id. */
    private static final int NO_BROKER = -1;

    private final ControllerSettings settings;
    private final ControllerEnvironment environment;
    private final ClusterFormat format;
    private final MetadataLog log;
    private final Quorum quorum;

    ControllerActivation(
            ControllerSettings settings,
            ControllerEnvironment environment,
            ClusterFormat format,
            MetadataLog log,
            Quorum quorum) {
        this.settings = settings;
        this.environment = environment;
        this.format = format;
        this.log = log;
        this.quorum = quorum;
    }

    /** @param builder has the records of all earlier leaders. Owned by the new leadership from now on */
    Leadership begin(ImageBuilder builder, long nowMs) throws IOException {
        ClusterImage committed = builder.visible();
        // A lone controller never fences the broker in its own process for late heartbeats. That broker is alive.
        int ownBroker = quorum.isAlone() ? settings.nodeId() : NO_BROKER;
        BrokerSessions sessions = new BrokerSessions(ownBroker, settings.sessions(), quorum::isFollowedBy);
        MetadataMachine machine = new MetadataMachine(
                log,
                quorum,
                sessions,
                builder,
                new MetadataMachine.Deciding(environment.rules(), environment.random()),
                settings.log().segmentBytes());
        machine.markApplied(nowMs);
        Leadership active = new Leadership(
                quorum.epoch(), machine, sessions, committed, settings.noOpIntervalMs(), periodic(nowMs));
        // The bootstrap file is read only for an empty log. So later damage to the file cannot prevent a start. A log
        // with only an unfinished transaction counts as empty: Activation aborts the transaction.
        boolean isNew = committed.features().metadataVersion().isEmpty();
        List<VersionedRecord> bootstrap =
                isNew ? format.readBootstrap(environment.rules().features()) : List.of();
        active.execute(new Activation(bootstrap, builder.inTransaction()), nowMs);
        if (machine.image().features().metadataVersion().isEmpty()) {
            throw new IOException(
                    format.bootstrap() + " sets no " + MetadataVersion.FEATURE + ". Put the file back from a copy");
        }
        if (!isNew && quorum.isRebuilt()) {
            LOG.warn(
                    "Most controllers have lost their metadata or were rolled back, and the quorum is rebuilt from the"
                            + " log of controller {}."
                            + " Changes after its offset {} are lost, if there were any: check topics, configurations and rights."
                            + " Producer ids and leader epochs skip ahead",
                    settings.nodeId(),
                    committed.applied().offset());
            active.execute(new SkipLostDecisions(), nowMs);
        }
        active.execute(new RegisterController(registration(machine.image())), nowMs);
        ClusterImage image = machine.image();
        sessions.activate(image, nowMs);
        Optional<FormerLeader.Silence> former = quorum.takeFormerLeader(nowMs);
        if (former.isPresent()) {
            sessions.inherit(former.get(), nowMs);
        }
        LOG.info(
                "Controller {} leads epoch {} of cluster {}: {} topics, {} brokers, log end offset {}",
                settings.nodeId(),
                quorum.epoch(),
                settings.clusterId(),
                image.topics().byName().size(),
                image.nodes().brokers().size(),
                log.nextOffset());
        return active;
    }

    private List<PeriodicCommand<?>> periodic(long nowMs) {
        return List.of(
                new PeriodicCommand<>(
                        () -> new PeriodicElection(ElectLeaders.Kind.PREFERRED),
                        settings.elections().preferredMs(),
                        nowMs),
                new PeriodicCommand<>(
                        () -> new PeriodicElection(ElectLeaders.Kind.UNCLEAN),
                        settings.elections().uncleanMs(),
                        nowMs),
                new PeriodicCommand<>(
                        () -> new RemoveExpiredTokens(environment.expiryMs().getAsLong()),
                        environment.rules().tokens().checkIntervalMs(),
                        nowMs));
    }

    /** Keeps the registered rack. The node corrects it if its settings have another. */
    private ControllerRegistration registration(ClusterImage image) {
        TreePMap<String, ListenerEndpoint> listeners = TreePMap.empty();
        for (ListenerEndpoint listener : settings.listeners()) {
            listeners = listeners.plus(listener.listener(), listener);
        }
        return new ControllerRegistration(
                settings.nodeId(),
                Ids.random(environment.random()),
                false,
                listeners,
                TreePMap.from(environment
                        .rules()
                        .features()
                        .ofController(environment.rules().isBroker())),
                Optional.ofNullable(image.nodes().controllers().get(settings.nodeId()))
                        .flatMap(ControllerRegistration::rack));
    }
}
