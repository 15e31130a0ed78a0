package io.ottla.broker.api.config;

import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.observe.logging.LogLevels;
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

    public static List<ApiHandler<?, ?>> ofController(Controller controller, ConfigOfThisBroker ownConfig) {
        LogLevels levels = LogLevels.ofThisProcess();
        return List.of(
                new DescribeConfigsHandler(ownConfig, levels),
                new AlterConfigsHandler(controller),
                IncrementalAlterConfigsHandler.ofController(controller, ownConfig, levels),
                new AlterClientQuotasHandler(controller));
    }
}
