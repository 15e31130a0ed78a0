package io.ottla.compat.process;

import io.ottla.testkit.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The roles, listeners and voters of a cluster's nodes. Each node is a broker, and the first nodes are controllers too.
 *
 * <p>The addresses of all controllers are fixed at once, even if some controllers join later. Each node knows them all,
 * since a voter that was removed needs them to find the others.
 */
final class ClusterLayout {
    private static final String CONTROLLER = "CONTROLLER";

    /** @param address the host and port at which the other nodes reach the controller */
    private record Controller(TargetSettings plain, String address, String directoryId) {
        String asVoter() {
            return plain.nodeId() + "@" + address;
        }
    }

    private final IntFunction<TargetSettings> plain;
    private final Quorum quorum;
    private final String clientListener;
    private final Optional<IntUnaryOperator> relay;
    private final List<Controller> controllers;

    /**
     * @param plain makes the settings of the node with a given id, with new ports but without listeners
     * @param relay see {@link ClusterBuilder#relay}
     */
    ClusterLayout(
            IntFunction<TargetSettings> plain,
            int controllerCount,
            Quorum quorum,
            String clientListener,
            Optional<IntUnaryOperator> relay) {
        this.plain = plain;
        this.quorum = quorum;
        this.clientListener = clientListener;
        this.relay = relay;
        controllers = IntStream.rangeClosed(1, controllerCount)
                .mapToObj(plain)
                .map(node -> new Controller(node, addressForNodes(node, node.controllerPort()), ClusterFormat.newId()))
                .toList();
    }

    /** Makes the settings of a node. Call it once for each node, since it may pick ports. */
    TargetSettings settingsOf(int id) {
        TargetSettings node = isController(id) ? controllers.get(id - 1).plain() : plain.apply(id);
        return withVoters(withListeners(node))
                .with("process.roles", isController(id) ? "broker,controller" : "broker")
                .with("controller.listener.names", CONTROLLER);
    }

    /** The options by which the format tool learns the node's place in the quorum. */
    List<String> formatOptionsOf(int id) {
        if (!isController(id)) {
            return List.of();
        }
        return switch (quorum) {
            case STATIC -> List.of();
            case DYNAMIC -> List.of("--initial-controllers", list(each -> each.asVoter() + ":" + each.directoryId()));
            case STANDALONE -> List.of(id == 1 ? "--standalone" : "--no-initial-controllers");
        };
    }

    private TargetSettings withListeners(TargetSettings node) {
        List<String> bound = new ArrayList<>(List.of(listener(clientListener, node, node.port())));
        List<String> advertised = new ArrayList<>(bound);
        String interBroker = node.properties().getOrDefault("inter.broker.listener.name", clientListener);
        if (!interBroker.equals(clientListener)) {
            int port = FreePorts.pick();
            bound.add(listener(interBroker, node, port));
            advertised.add(interBroker + "://" + addressForNodes(node, port));
        }
        if (isController(node.nodeId())) {
            bound.add(listener(CONTROLLER, node, node.controllerPort()));
            if (relay.isPresent()) {
                advertised.add(
                        CONTROLLER + "://" + controllers.get(node.nodeId() - 1).address());
            }
        }
        return node.with("listeners", String.join(",", bound))
                .with("advertised.listeners", String.join(",", advertised));
    }

    private TargetSettings withVoters(TargetSettings node) {
        return switch (quorum) {
            case STATIC -> node.with("controller.quorum.voters", list(Controller::asVoter));
            // The empty value replaces the single voter that a Target of Kafka has by default.
            case DYNAMIC, STANDALONE ->
                node.with("controller.quorum.voters", "")
                        .with("controller.quorum.bootstrap.servers", list(Controller::address));
        };
    }

    private boolean isController(int id) {
        return id <= controllers.size();
    }

    private String addressForNodes(TargetSettings node, int port) {
        return node.host() + ":" + relay.orElse(IntUnaryOperator.identity()).applyAsInt(port);
    }

    private static String listener(String name, TargetSettings node, int port) {
        return name + "://" + node.host() + ":" + port;
    }

    private String list(Function<Controller, String> entry) {
        return controllers.stream().map(entry).collect(Collectors.joining(","));
    }
}
