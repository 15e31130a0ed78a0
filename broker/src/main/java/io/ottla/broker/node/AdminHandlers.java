package io.ottla.broker.node;

import io.ottla.broker.api.config.AlterClientQuotasHandler;
import io.ottla.broker.api.config.ConfigOfThisBroker;
import io.ottla.broker.api.config.DescribeConfigsHandler;
import io.ottla.broker.api.control.UnregisterBrokerHandler;
import io.ottla.broker.api.control.UnregisterControllerHandler;
import io.ottla.broker.api.control.UpdateFeaturesHandler;
import io.ottla.broker.api.quorum.DescribeQuorumHandler;
import io.ottla.broker.api.topic.AlterPartitionReassignmentsHandler;
import io.ottla.broker.api.topic.CreatePartitionsHandler;
import io.ottla.broker.api.topic.CreateTopicsHandler;
import io.ottla.broker.api.topic.DeleteTopicsHandler;
import io.ottla.broker.api.topic.ElectLeadersHandler;
import io.ottla.broker.api.topic.ListPartitionReassignmentsHandler;
import io.ottla.broker.config.Settings;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.observe.logging.LogLevels;
import io.ottla.controller.Controller;
import java.util.List;

/**
 * Creates the handlers of administrators' requests, for brokers and for controllers. Changes of configurations are not
 * here, because brokers and controllers handle them differently.
 */
final class AdminHandlers {
    private AdminHandlers() {}

    static List<ApiHandler<?, ?>> of(Settings settings, Controller controller, ConfigOfThisBroker ownConfig) {
        return List.of(
                new CreateTopicsHandler(controller, ownConfig::now),
                new DeleteTopicsHandler(controller, settings.broker().deleteTopics()),
                new CreatePartitionsHandler(controller),
                new ElectLeadersHandler(controller),
                new AlterPartitionReassignmentsHandler(controller),
                new ListPartitionReassignmentsHandler(controller::image),
                new DescribeConfigsHandler(ownConfig, LogLevels.ofThisProcess()),
                new AlterClientQuotasHandler(controller),
                new UpdateFeaturesHandler(controller),
                new DescribeQuorumHandler(controller::quorum),
                new UnregisterBrokerHandler(controller),
                new UnregisterControllerHandler(controller));
    }
}
