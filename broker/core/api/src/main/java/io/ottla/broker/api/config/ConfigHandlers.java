package io.ottla.broker.api.config;

import io.ottla.broker.api.logging.LogLevels;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.controller.Controller;
import java.util.List;

/** The handlers of the APIs for configurations and client quotas. */
public final class ConfigHandlers {
    private ConfigHandlers() {}

    public static List<ApiHandler<?, ?>> ofBroker(Controller controller, ConfigOfThisBroker ownConfig) {
        LogLevels levels = LogLevels.ofThisProcess();
        return List.of(
                new DescribeConfigsHandler(ownConfig, levels),
                new AlterConfigsHandler(controller, ownConfig),
                new IncrementalAlterConfigsHandler(controller, ownConfig, levels),
                new ListConfigResourcesHandler(controller::image),
                new DescribeClientQuotasHandler(controller::image),
                new AlterClientQuotasHandler(controller));
    }

    /** The handlers for clients that speak to the controller's listener. */
    public static List<ApiHandler<?, ?>> ofController(Controller controller, ConfigOfThisBroker ownConfig) {
        return ofController(controller, ownConfig, CordonCheck.onlyLifting(controller::image));
    }

    /** The controller's handlers for the requests that brokers forward. */
    public static List<ApiHandler<?, ?>> ofForwarded(Controller controller, ConfigOfThisBroker ownConfig) {
        return ofController(controller, ownConfig, CordonCheck.DONE_BY_BROKER);
    }

    private static List<ApiHandler<?, ?>> ofController(
            Controller controller, ConfigOfThisBroker ownConfig, CordonCheck cordons) {
        LogLevels levels = LogLevels.ofThisProcess();
        return List.of(
                new DescribeConfigsHandler(ownConfig, levels),
                new AlterConfigsHandler(controller, cordons),
                IncrementalAlterConfigsHandler.ofController(controller, ownConfig, levels, cordons),
                new AlterClientQuotasHandler(controller));
    }
}
