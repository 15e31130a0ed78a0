package io.ottla.broker.part;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.control.link.ControllerLink;
import io.ottla.controller.Controller;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ExpectedBrokers;
import io.ottla.controller.image.TopicsImage;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * How a broker reads and changes the cluster's metadata.
 *
 * @param controller this node's own controller
 * @param link the link to the active controller; empty if this node is the only one of its quorum
 * @param beforeStop the topics that this node knew when it last stopped
 */
public record ControllerAccess(Controller controller, Optional<ControllerLink> link, TopicsImage beforeStop) {
    public BrokerCommands commands() {
        return link.isPresent() ? link.get() : BrokerCommands.to(controller);
    }

    /** The number of brokers in the cluster, up to three. By default, a new internal topic gets as many replicas. */
    public static int expectedBrokers(Controller controller) {
        List<Integer> voters =
                controller.quorum().voters().stream().map(voter -> voter.id()).toList();
        return ExpectedBrokers.replicas(controller.image().nodes(), voters);
    }

    /** Calls {@code changed} with the node's configuration each time it changes. */
    public void whenConfigured(Node node, Consumer<BrokerConfigs> changed) {
        controller.addListener(new OwnConfigsListener(node.settings().configs(), node.id(), changed));
    }
}
