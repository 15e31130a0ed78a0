package io.ottla.broker;

import io.ottla.broker.api.ConfigOfThisBroker;
import io.ottla.broker.api.alterclientquotas.AlterClientQuotasHandler;
import io.ottla.broker.api.alterpartitionreassignments.AlterPartitionReassignmentsHandler;
import io.ottla.broker.api.createpartitions.CreatePartitionsHandler;
import io.ottla.broker.api.createtopics.CreateTopicsHandler;
import io.ottla.broker.api.deletetopics.DeleteTopicsHandler;
import io.ottla.broker.api.describeconfigs.DescribeConfigsHandler;
import io.ottla.broker.api.describequorum.DescribeQuorumHandler;
import io.ottla.broker.api.electleaders.ElectLeadersHandler;
import io.ottla.broker.api.listpartitionreassignments.ListPartitionReassignmentsHandler;
import io.ottla.broker.api.unregisterbroker.UnregisterBrokerHandler;
import io.ottla.broker.api.unregistercontroller.UnregisterControllerHandler;
import io.ottla.broker.api.updatefeatures.UpdateFeaturesHandler;
import io.ottla.broker.config.Settings;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.logging.LogLevels;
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
