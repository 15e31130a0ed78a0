package io.ottla.broker.config;

import io.ottla.controller.configdef.ConfigValues;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the listeners from the settings, with their advertised addresses and security protocols. */
final class ListenerReader {

    /** {@code NAME://host:port}; the host may be empty, or an IPv6 address in brackets. */
    private static final Pattern FORM = Pattern.compile("(.+)://\\[?([0-9a-zA-Z\\-%._:]*)]?:(-?[0-9]{1,9})");

    private static final int MAX_PORT = 65_535;
    private static final String EVERY_ADDRESS = "0.0.0.0";
    private static final String EVERY_IPV6_ADDRESS = "::";

    private final ConfigValues values;
    private final Map<String, String> given;
    private final Set<String> controllerNames;
    private final Map<String, SecurityProtocol> protocols;

    /** @param given the keys that were set explicitly */
    ListenerReader(ConfigValues values, Map<String, String> given) {
        this.values = values;
        this.given = given;
        this.controllerNames = values.list("controller.listener.names").stream()
                .map(ListenerReader::normalised)
                .collect(Collectors.toCollection(TreeSet::new));
        this.protocols = protocols(given.containsKey("listener.security.protocol.map"));
    }

    /** Checks that the listeners fit the roles of the node. For example, a broker needs a listener for clients. */
    void checkRoles(NodeSettings node) {
        if (node.isBroker() == forClients().isEmpty()) {
            throw SettingsException.wrong(
                    "listeners",
                    listText("listeners"),
                    node.isBroker()
                            ? "at least one listener that is not in controller.listener.names"
                            : "only listeners from controller.listener.names, since this node is no broker");
        }
        if (!node.isController() && !forControllers().isEmpty()) {
            throw SettingsException.wrong(
                    "listeners",
                    listText("listeners"),
                    "no listener from controller.listener.names, since this node is no controller");
        }
    }

    /** The listeners for clients and brokers. */
    List<Listener> forClients() {
        return read().stream()
                .filter(listener -> !controllerNames.contains(listener.name()))
                .toList();
    }

    /** The listeners for controllers. */
    List<Listener> forControllers() {
        return read().stream()
                .filter(listener -> controllerNames.contains(listener.name()))
                .toList();
    }

    /** The protocol by which this node reaches the controllers. The node may have no controller listener itself. */
    SecurityProtocol ofControllers() {
        String name = normalised(values.list("controller.listener.names").getFirst());
        return protocols.getOrDefault(name, SecurityProtocol.PLAINTEXT);
    }

    /** The protocols of this node's listeners and of the controllers' listener, by name. The caller may change the map. */
    Map<String, SecurityProtocol> inUse() {
        Map<String, SecurityProtocol> used = new LinkedHashMap<>();
        endpoints("listeners").keySet().forEach(name -> used.put(name, protocol(name)));
        used.put(normalised(values.list("controller.listener.names").getFirst()), ofControllers());
        return used;
    }

    /** True if this node uses neither TLS nor logins. */
    boolean arePlain() {
        return inUse().values().stream().allMatch(protocol -> protocol == SecurityProtocol.PLAINTEXT);
    }

    /** The names of all listeners that have a protocol. Some may exist only at other nodes. */
    Set<String> names() {
        return protocols.keySet();
    }

    boolean isOfControllers(String listener) {
        return controllerNames.contains(listener);
    }

    /** The name of the listener for other brokers. */
    String interBroker() {
        boolean protocolGiven = given.containsKey("security.inter.broker.protocol");
        String name = values.optionalText("inter.broker.listener.name").orElse(null);
        String key = name == null ? "security.inter.broker.protocol" : "inter.broker.listener.name";
        if (name != null && protocolGiven) {
            throw SettingsException.wrong(
                    "security.inter.broker.protocol",
                    values.text("security.inter.broker.protocol"),
                    "nothing while inter.broker.listener.name is set");
        }
        String wanted = normalised(name == null ? values.text("security.inter.broker.protocol") : name);
        List<String> names = endpoints("listeners").keySet().stream()
                .filter(listener -> !isOfControllers(listener))
                .toList();
        if (names.contains(wanted)) {
            return wanted;
        }
        if (name == null && !protocolGiven) {
            // The only listener also serves other brokers, whatever its name is.
            if (names.size() == 1) {
                return names.getFirst();
            }
            throw new SettingsException("set inter.broker.listener.name to the listener that other brokers use, one of "
                    + String.join(", ", names));
        }
        throw SettingsException.wrong(key, wanted, "the name of a listener: " + String.join(", ", names));
    }

    private List<Listener> read() {
        Map<String, Endpoint> bound = endpoints("listeners");
        checkPorts(bound);
        Map<String, Endpoint> advertised =
                values.get("advertised.listeners") == null ? Map.of() : endpoints("advertised.listeners");
        for (String name : advertised.keySet()) {
            if (!bound.containsKey(name)) {
                throw SettingsException.wrong(
                        "advertised.listeners",
                        listText("advertised.listeners"),
                        "only names from listeners: " + String.join(", ", bound.keySet()));
            }
        }
        List<Listener> listeners = new ArrayList<>();
        bound.forEach((name, at) -> listeners.add(new Listener(
                name,
                isEveryAddress(at.host()) ? "" : at.host(),
                at.port(),
                SecurityReader.read(name, protocol(name), given),
                Optional.ofNullable(advertised.get(name)).map(this::routable))));
        return listeners;
    }

    static boolean isEveryAddress(String host) {
        return host.equals(EVERY_ADDRESS) || host.equals(EVERY_IPV6_ADDRESS);
    }

    /**
     * Reads the addresses in the value of a key. The result maps listener names to addresses, in the order of the
     * value.
     */
    Map<String, Endpoint> endpoints(String key) {
        Map<String, Endpoint> endpoints = new LinkedHashMap<>();
        for (String entry : values.list(key)) {
            Matcher matcher = FORM.matcher(entry);
            if (!matcher.matches() || !isPort(matcher.group(3))) {
                throw SettingsException.wrong(key, entry, "NAME://host:port, or NAME://:port for every address");
            }
            Endpoint endpoint = new Endpoint(matcher.group(2), Integer.parseInt(matcher.group(3)));
            if (endpoints.put(normalised(matcher.group(1)), endpoint) != null) {
                throw SettingsException.wrong(key, listText(key), "each listener once");
            }
        }
        return endpoints;
    }

    private static boolean isPort(String text) {
        int port = Integer.parseInt(text);
        return port >= 0 && port <= MAX_PORT;
    }

    /** Checks that each listener has its own port. An IPv4 address and an IPv6 address may share a port. */
    private void checkPorts(Map<String, Endpoint> bound) {
        Map<Integer, List<String>> hosts = new LinkedHashMap<>();
        bound.values().stream()
                .filter(endpoint -> endpoint.port() != 0)
                .forEach(endpoint -> hosts.computeIfAbsent(endpoint.port(), port -> new ArrayList<>())
                        .add(endpoint.host()));
        for (List<String> sharing : hosts.values()) {
            long v4 = sharing.stream().filter(ListenerReader::isIpv4).count();
            long v6 = sharing.stream().filter(host -> host.indexOf(':') >= 0).count();
            if (sharing.size() > 1 && !(sharing.size() == 2 && v4 == 1 && v6 == 1)) {
                throw SettingsException.wrong(
                        "listeners",
                        listText("listeners"),
                        "a port of its own for each listener, unless one is on an IPv4 and one on an IPv6 address");
            }
        }
    }

    private static boolean isIpv4(String host) {
        return host.matches("[0-9]+(\\.[0-9]+){3}");
    }

    private Endpoint routable(Endpoint endpoint) {
        if (endpoint.host().equals(EVERY_ADDRESS)) {
            throw SettingsException.wrong(
                    "advertised.listeners", listText("advertised.listeners"), "an address that clients can reach");
        }
        if (!endpoint.host().isEmpty()) {
            return endpoint;
        }
        try {
            return new Endpoint(InetAddress.getLocalHost().getCanonicalHostName(), endpoint.port());
        } catch (UnknownHostException e) {
            throw SettingsException.wrong(
                    "advertised.listeners",
                    listText("advertised.listeners"),
                    "a host, since this machine does not know its own name");
        }
    }

    /** True if this node must log in when it connects to another node's listener with this name. */
    boolean hasLogins(String listener) {
        SecurityProtocol protocol = protocols.get(listener);
        return protocol != null && protocol.authenticated();
    }

    private SecurityProtocol protocol(String listener) {
        SecurityProtocol protocol = protocols.get(listener);
        if (protocol == null) {
            throw SettingsException.wrong(
                    "listener.security.protocol.map",
                    values.text("listener.security.protocol.map"),
                    "an entry for each listener; " + listener + " has none");
        }
        return protocol;
    }

    private Map<String, SecurityProtocol> protocols(boolean mapGiven) {
        String key = "listener.security.protocol.map";
        Map<String, SecurityProtocol> map = new LinkedHashMap<>();
        String text = values.text(key);
        for (String entry : text.isBlank() ? new String[0] : text.trim().split("\\s*,\\s*")) {
            int colon = entry.lastIndexOf(':');
            Optional<SecurityProtocol> protocol = colon < 0
                    ? Optional.empty()
                    : protocolNamed(entry.substring(colon + 1).trim());
            if (protocol.isEmpty()) {
                throw SettingsException.wrong(
                        key, text, "a list of NAME:PROTOCOL, with PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL");
            }
            map.put(normalised(entry.substring(0, colon)), protocol.get());
        }
        // As in Kafka, controller listeners use PLAINTEXT unless the map is set.
        if (!mapGiven) {
            controllerNames.forEach(name -> map.putIfAbsent(name, SecurityProtocol.PLAINTEXT));
            // Compose files for the image confluent-local count on this default.
            map.put("PLAINTEXT_HOST", SecurityProtocol.PLAINTEXT);
        }
        return map;
    }

    static Optional<SecurityProtocol> protocolNamed(String name) {
        return Stream.of(SecurityProtocol.values())
                .filter(protocol -> protocol.name().equalsIgnoreCase(name))
                .findFirst();
    }

    private String listText(String key) {
        return String.join(",", values.list(key));
    }

    static String normalised(String name) {
        return name.trim().toUpperCase(Locale.ROOT);
    }
}
