package io.ottla.broker.api.discovery;

import io.ottla.broker.api.sign.HangNotices;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.coordinator.CoordinatorTopics;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.controller.Controller;
import io.ottla.controller.image.ClusterImage;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The handlers of the APIs by which clients find nodes, partitions and coordinators. {@link ApiVersionsHandler} is created apart, since it lists the handlers of all families. */
public final class DiscoveryHandlers {
    private DiscoveryHandlers() {}

    /** @param partitionsMax the most partitions in one answer to DescribeTopicPartitions */
    public static List<ApiHandler<?, ?>> ofBroker(
            Supplier<ClusterImage> images,
            NodeAddresses addresses,
            Optional<AutoCreation> autoCreation,
            CoordinatorTopics coordinatorTopics,
            int partitionsMax) {
        return List.of(
                new MetadataHandler(images, addresses, autoCreation),
                new DescribeTopicPartitionsHandler(images, addresses, partitionsMax),
                new FindCoordinatorHandler(images, addresses, coordinatorTopics));
    }

    /** @param signs the broker's own faults, which it tells with the brokers of the cluster */
    public static List<ApiHandler<?, ?>> ofCluster(
            Supplier<ClusterImage> images,
            NodeAddresses addresses,
            Supplier<List<Sign>> signs,
            HangNotices notices,
            List<OwnQuestion> questions) {
        return List.of(new DescribeClusterHandler(
                new BrokerMembers(images, addresses),
                signs,
                fields -> notices.take(fields, id -> images.get().nodes().broker(id) != null),
                questions));
    }

    public static List<ApiHandler<?, ?>> ofController(Controller controller) {
        return List.of(
                new DescribeClusterHandler(new ControllerMembers(controller), List::of, _ -> List.of(), List.of()));
    }
}
