package io.ottla.broker.api.topic;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.controller.Controller;
import io.ottla.controller.configdef.BrokerConfigs;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the APIs that change topics and their replicas. Brokers and controllers offer them. */
public final class TopicHandlers {
    private TopicHandlers() {}

    /** @param mayDelete the value of {@code delete.topic.enable} */
    public static List<ApiHandler<?, ?>> of(
            Controller controller, MutationQuotas quotas, Supplier<BrokerConfigs> configs, boolean mayDelete) {
        return List.of(
                new CreateTopicsHandler(controller, quotas, configs),
                new DeleteTopicsHandler(controller, quotas, mayDelete),
                new CreatePartitionsHandler(controller, quotas),
                new ElectLeadersHandler(controller),
                new AlterPartitionReassignmentsHandler(controller),
                new ListPartitionReassignmentsHandler(controller::image));
    }
}
