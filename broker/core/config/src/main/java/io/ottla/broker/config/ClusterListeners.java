package io.ottla.broker.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives the listeners of one of several brokers in a JVM their own addresses. Internal: it is public only for the
 * package of clusters.
 *
 * <p>A test gives all brokers the same keys, so only the names and the protocols of its listeners count. For example,
 * {@code EXTERNAL://:9092} becomes {@code EXTERNAL://localhost:41001,CONTROLLER://localhost:41002}.
 */
public final class ClusterListeners {
    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String PLAINTEXT = SecurityProtocol.PLAINTEXT.name();

    private ClusterListeners() {}

    /**
     * Sets the listeners, with the one for clients first: {@code PLAINTEXT} if there is one, or else the first given.
     *
     * @param port the port of the listener for clients. Further listeners take any free ports
     */
    public static void assign(NodeConfig.Builder builder, int port, int controllerPort) {
        List<String> ofControllers = names(builder, "controller.listener.names");
        String controller = ofControllers.isEmpty() ? "CONTROLLER" : ofControllers.getFirst();
        List<String> given = names(builder, "listeners").stream()
                .filter(name -> !name.equals(controller) && !ofControllers.contains(name))
                .sorted(Comparator.comparing(name -> !name.equals(PLAINTEXT)))
                .toList();
        List<String> names = given.isEmpty() ? List.of(PLAINTEXT) : given;

        Map<String, Integer> ports = new LinkedHashMap<>();
        names.forEach(name -> ports.put(name, ports.isEmpty() ? port : 0));
        ports.put(controller, controllerPort);
        builder.listen("localhost", port)
                .set("controller.listener.names", controller)
                .set(PROTOCOLS, protocols(builder, List.copyOf(ports.keySet())))
                .set(
                        "listeners",
                        ports.entrySet().stream()
                                .map(listener -> listener.getKey() + "://localhost:" + listener.getValue())
                                .collect(Collectors.joining(",")));
        if (builder.get("inter.broker.listener.name").isEmpty()
                && builder.get("security.inter.broker.protocol").isEmpty()) {
            builder.set("inter.broker.listener.name", names.getFirst());
        }
    }

    /** Completes the given protocols. A listener without one is plain, unless it is named after a protocol. */
    private static String protocols(NodeConfig.Builder builder, List<String> listeners) {
        List<String> entries = new ArrayList<>(entries(builder, PROTOCOLS));
        List<String> known = names(builder, PROTOCOLS);
        for (String name : listeners) {
            if (!known.contains(name)) {
                entries.add(name + ":" + ListenerReader.protocolNamed(name).orElse(SecurityProtocol.PLAINTEXT));
            }
        }
        return String.join(",", entries);
    }

    /** Returns the listeners' names in a list such as {@code A://host:1,B://host:2} or {@code A:SSL,B:SSL}. */
    private static List<String> names(NodeConfig.Builder builder, String key) {
        return entries(builder, key).stream()
                .map(entry -> ListenerReader.normalised(entry.split(":", 2)[0]))
                .distinct()
                .toList();
    }

    private static List<String> entries(NodeConfig.Builder builder, String key) {
        return Stream.of(builder.get(key).orElse("").split(",", -1))
                .filter(entry -> !entry.isBlank())
                .toList();
    }
}
