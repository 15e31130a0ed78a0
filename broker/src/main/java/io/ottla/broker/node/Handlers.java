package io.ottla.broker.node;

import io.ottla.broker.api.config.AlterConfigsHandler;
import io.ottla.broker.api.config.ConfigOfThisBroker;
import io.ottla.broker.api.config.DescribeClientQuotasHandler;
import io.ottla.broker.api.config.IncrementalAlterConfigsHandler;
import io.ottla.broker.api.config.ListConfigResourcesHandler;
import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.AutoCreation;
import io.ottla.broker.api.discovery.BrokerMembers;
import io.ottla.broker.api.discovery.DescribeClusterHandler;
import io.ottla.broker.api.discovery.DescribeTopicPartitionsHandler;
import io.ottla.broker.api.discovery.FindCoordinatorHandler;
import io.ottla.broker.api.discovery.MetadataHandler;
import io.ottla.broker.api.discovery.NodeAddresses;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.control.link.ControllerLink;
import io.ottla.broker.coordinator.InternalTopicCreation;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.HandlerTable;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsException;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.observe.logging.LogLevels;
import io.ottla.controller.Controller;
import io.ottla.controller.configdef.BrokerConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The handlers of all APIs that the broker offers to clients. The response to ApiVersions lists these APIs. Filled on
 * the thread that starts the broker.
 */
final class Handlers {
    private final Settings settings;
    private final Controller controller;
    private final BrokerCommands commands;
    private final Optional<TlsEndpoints> tls;
    private final List<ApiHandler<?, ?>> all = new ArrayList<>();

    /**
     * Begins with the APIs that need only the controller.
     *
     * @param commands creates topics that clients need
     * @param addresses tells clients where to reach each broker
     * @param tls checks changes to keys and certificates; empty if no listener uses TLS
     */
    Handlers(
            Settings settings,
            Controller controller,
            BrokerCommands commands,
            NodeAddresses addresses,
            Optional<TlsEndpoints> tls) {
        this.tls = tls;
        this.settings = settings;
        this.controller = controller;
        this.commands = commands;
        all.addAll(cluster(addresses));
        all.addAll(admin());
        all.addAll(SecurityHandlers.of(settings, controller));
    }

    void add(List<ApiHandler<?, ?>> handlers) {
        all.addAll(handlers);
    }

    /** @param link sends requests to the active controller; empty if the controller serves only this broker */
    HandlerTable table(Optional<ControllerLink> link) {
        List<ApiHandler<?, ?>> offered =
                new ArrayList<>(link.isPresent() ? link.get().forwarding(all) : all);
        offered.add(new ApiVersionsHandler(
                List.copyOf(all), node(), new ClusterFeatures(controller), link.map(active -> active::offered)));
        return new HandlerTable(offered);
    }

    private List<ApiHandler<?, ?>> cluster(NodeAddresses addresses) {
        Optional<AutoCreation> autoCreation = settings.broker().autoCreateTopics()
                ? Optional.of(new AutoCreation(commands::createTopics))
                : Optional.empty();
        return List.of(
                new MetadataHandler(controller::image, addresses, autoCreation),
                new DescribeClusterHandler(new BrokerMembers(controller::image, addresses)),
                new DescribeTopicPartitionsHandler(
                        controller::image, addresses, settings.broker().maxRequestPartitions()),
                new FindCoordinatorHandler(
                        controller::image,
                        addresses,
                        offsetsTopic(),
                        InternalTopicCreation.ofTransactions(
                                commands::createTopics, settings.transactions(), this::brokers)),
                new ListConfigResourcesHandler(controller::image),
                new DescribeClientQuotasHandler(controller::image));
    }

    private InternalTopicCreation offsetsTopic() {
        GroupCoordinatorSettings groupSettings = settings.groups();
        return InternalTopicCreation.ofOffsets(
                commands::createTopics,
                groupSettings.topicPartitions(),
                groupSettings.topicReplicationFactor(),
                groupSettings.topicSegmentBytes(),
                this::brokers);
    }

    /**
     * The number of brokers in the cluster. By default, it limits the replicas of a new internal topic. While the first
     * nodes of a cluster start, not all brokers are registered yet. If this node is both broker and controller, the
     * other voters are assumed to be brokers too, so the result is at least the number of voters.
     */
    private int brokers() {
        int registered = controller.image().nodes().allBrokers().size();
        return settings.node().isController()
                ? Math.max(registered, controller.quorum().voters().size())
                : registered;
    }

    private List<ApiHandler<?, ?>> admin() {
        ConfigOfThisBroker ownConfig = new ConfigOfThisBroker(
                settings.node().nodeId(), settings.configs(), controller::image, this::refusalOfTls);
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(AdminHandlers.of(settings, controller, ownConfig));
        handlers.add(new AlterConfigsHandler(controller, ownConfig));
        handlers.add(new IncrementalAlterConfigsHandler(controller, ownConfig, LogLevels.ofThisProcess()));
        return handlers;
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
                controller.image().clusterId(), settings.node().nodeId());
    }
}
