package io.ottla.broker.api.control;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.controller.Controller;
import java.util.List;

/** The handlers of the APIs for the cluster's nodes and features. */
public final class ControlHandlers {
    private ControlHandlers() {}

    /** The requests of administrators. Brokers and controllers offer them. */
    public static List<ApiHandler<?, ?>> forAdministrators(Controller controller) {
        return List.of(
                new UpdateFeaturesHandler(controller),
                new UnregisterBrokerHandler(controller),
                new UnregisterControllerHandler(controller));
    }

    /** The requests of other nodes. Only controllers offer them. */
    public static List<ApiHandler<?, ?>> forNodes(Controller controller) {
        return List.of(
                new BrokerRegistrationHandler(controller),
                new BrokerHeartbeatHandler(controller),
                new AllocateProducerIdsHandler(controller),
                new AlterPartitionHandler(controller),
                new AssignReplicasToDirsHandler(controller),
                new LogReportsHandler(controller),
                new ControllerRegistrationHandler(controller));
    }
}
