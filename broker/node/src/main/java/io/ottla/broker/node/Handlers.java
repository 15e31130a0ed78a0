package io.ottla.broker.node;

import io.ottla.broker.api.config.ConfigHandlers;
import io.ottla.broker.api.config.ConfigOfThisBroker;
import io.ottla.broker.api.control.ControlHandlers;
import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.AutoCreation;
import io.ottla.broker.api.discovery.DiscoveryHandlers;
import io.ottla.broker.api.discovery.NodeAddresses;
import io.ottla.broker.api.quorum.QuorumHandlers;
import io.ottla.broker.api.security.SecurityHandlers;
import io.ottla.broker.api.topic.TopicHandlers;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.config.provider.ForbiddenProvider;
import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.control.link.ControllerLink;
import io.ottla.broker.coordinator.CoordinatorTopics;
import io.ottla.broker.coordinator.InternalTopicCreation;
import io.ottla.broker.coordinator.TopicCreator;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.coordinator.share.ShareCoordinatorSettings;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsException;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Hooks;
import io.ottla.controller.Controller;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.api.VersionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * The handlers of all APIs that the broker offers to clients. The response to ApiVersions lists these APIs. Filled on
 * the thread that starts the broker.
 */
final class Handlers {
    private final NodeConfig settings;
    private final Controller controller;
    private final BrokerCommands commands;
    private final Optional<TlsEndpoints> tls;
    private final Hooks hooks;
    private final List<ApiHandler<?, ?>> all = new ArrayList<>();
    private BooleanSupplier isAfterStop = () -> false;

    /**
     * Begins with the APIs that need only the controller.
     *
     * @param commands creates topics that clients need
     * @param tls checks changes to keys and certificates; empty if no listener uses TLS
     */
    Handlers(
            NodeConfig settings,
            Controller controller,
            BrokerCommands commands,
            Optional<TlsEndpoints> tls,
            MutationQuotas mutations,
            Hooks hooks) {
        this.hooks = hooks;
        this.tls = tls;
        this.settings = settings;
        this.controller = controller;
        this.commands = commands;
        ConfigOfThisBroker ownConfig = new ConfigOfThisBroker(
                settings.node().nodeId(),
                settings.configs(),
                controller::image,
                changed -> ForbiddenProvider.refusalOfChange(changed.given()).or(() -> refusalOfTls(changed)));
        all.addAll(ofEveryNode(settings, controller, ownConfig, mutations));
        all.addAll(ConfigHandlers.ofBroker(controller, ownConfig));
    }

    /** The handlers that brokers and controllers have in common. */
    static List<ApiHandler<?, ?>> ofEveryNode(
            NodeConfig settings, Controller controller, ConfigOfThisBroker ownConfig, MutationQuotas mutations) {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>();
        handlers.addAll(TopicHandlers.of(
                controller, mutations, ownConfig::now, settings.broker().deleteTopics()));
        handlers.addAll(SecurityHandlers.of(controller, settings.configs()));
        handlers.addAll(ControlHandlers.forAdministrators(controller));
        handlers.addAll(QuorumHandlers.forReaders(controller));
        return handlers;
    }

    void add(List<ApiHandler<?, ?>> handlers) {
        all.addAll(handlers);
    }

    /** Lets ApiVersions tell other brokers if this one doubts its clock after a long stop. */
    void tellOfStop(BooleanSupplier doubtsClock) {
        isAfterStop = doubtsClock;
    }

    /** @param link sends requests to the active controller; empty if the controller serves only this broker */
    HandlerTable table(Optional<ControllerLink> link) {
        List<ApiHandler<?, ?>> offered =
                new ArrayList<>(link.isPresent() ? link.get().forwarding(all) : all);
        ApiVersionsHandler.Offer offer = (key, own) -> {
            if (!hooks.isOffered(key)) {
                return VersionRange.EMPTY;
            }
            return link.isPresent() ? link.get().offered(key, own) : own;
        };
        offered.add(
                new ApiVersionsHandler(List.copyOf(all), node(), new ClusterFeatures(controller), Optional.of(offer)));
        return new HandlerTable(offered);
    }

    /** @param addresses tells clients where to reach each broker */
    void addDiscovery(NodeAddresses addresses) {
        all.addAll(DiscoveryHandlers.ofBroker(
                controller::image,
                addresses,
                settings.broker().autoCreateTopics() ? Optional.of(autoCreation()) : Optional.empty(),
                coordinatorTopics(settings, controller, commands),
                settings.broker().maxRequestPartitions()));
    }

    private AutoCreation autoCreation() {
        return hooks.autoCreation(commands::createTopics, AutoCreation.Defaults.of(settings.configs()));
    }

    static CoordinatorTopics coordinatorTopics(NodeConfig settings, Controller controller, BrokerCommands commands) {
        TopicCreator creator = commands::createTopics;
        IntSupplier brokers = () -> ControllerAccess.expectedBrokers(controller);
        GroupCoordinatorSettings groups = settings.groups();
        return new CoordinatorTopics(
                InternalTopicCreation.ofOffsets(
                        creator,
                        groups.topicPartitions(),
                        groups.topicReplicationFactor(),
                        groups.topicSegmentBytes(),
                        brokers),
                InternalTopicCreation.ofTransactions(creator, settings.transactions(), brokers),
                InternalTopicCreation.ofShareStates(creator, ShareCoordinatorSettings.of(settings.configs()), brokers));
    }

    /** The reason why the broker could not use the keys and certificates of a changed configuration. */
    private Optional<String> refusalOfTls(BrokerConfigs changed) {
        if (tls.isPresent()) {
            try {
                BrokerConfigs present = settings.configs()
                        .at(controller.image(), settings.node().nodeId());
                for (TlsSettings each : settings.changedTls(present, changed)) {
                    tls.get().check(each);
                }
            } catch (SettingsException | TlsException e) {
                return Optional.of(e.getMessage());
            }
        }
        return Optional.empty();
    }

    private ApiVersionsHandler.Node node() {
        return new ApiVersionsHandler.Node(
                controller.image().clusterId(), settings.node().nodeId(), OptionalLong.empty(), isAfterStop);
    }
}
