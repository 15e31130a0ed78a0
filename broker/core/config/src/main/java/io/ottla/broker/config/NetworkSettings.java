package io.ottla.broker.config;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.Login;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.OwnLogins;
import io.ottla.broker.security.sasl.SaslLogins;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.image.SecurityImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The listeners of this node, and the settings of its network server.
 *
 * @param listeners the listeners for clients and brokers, in the configured order; none if this node is no broker
 * @param controllerListeners the listeners of the controller in this process; often none
 * @param interBrokerListenerName the listener that other brokers connect to
 * @param ofControllers the protocol by which this node reaches the controllers
 * @param ownLogins this node's logins at other nodes
 * @param sources the origins of values that are kept outside the settings, by key
 */
public record NetworkSettings(
        List<Listener> listeners,
        List<Listener> controllerListeners,
        String interBrokerListenerName,
        SecurityProtocol ofControllers,
        ServerSettings server,
        OwnLogins ownLogins,
        Map<String, ValueSource> sources) {

    static NetworkSettings of(
            NodeSettings node,
            ListenerReader listeners,
            BrokerConfigs configs,
            ConfigValues values,
            Map<String, ValueSource> sources) {
        listeners.checkRoles(node);
        return new NetworkSettings(
                listeners.forClients(),
                listeners.forControllers(),
                node.isBroker() ? listeners.interBroker() : "",
                listeners.ofControllers(),
                ServerSettings.of(values, configs.given(), ConnectionLimits.of(configs)),
                OwnLogins.NONE,
                Map.copyOf(sources));
    }

    NetworkSettings withOwnLogins(OwnLogins logins) {
        return new NetworkSettings(
                listeners, controllerListeners, interBrokerListenerName, ofControllers, server, logins, sources);
    }

    /** The entry of {@code listeners} with this name. */
    public Optional<Listener> listener(String name) {
        return listeners.stream()
                .filter(listener -> listener.name().equals(name))
                .findFirst();
    }

    /**
     * The addresses to bind for clients and brokers, in the configured order.
     *
     * @param tls empty if no listener uses it
     * @param users returns the cluster's current users
     */
    public List<ListenAddress> toBind(Optional<TlsEndpoints> tls, Supplier<SecurityImage> users, Metrics metrics) {
        return addresses(listeners, tls, users, metrics);
    }

    /** The addresses to bind for controllers. */
    public List<ListenAddress> controllersToBind(
            Optional<TlsEndpoints> tls, Supplier<SecurityImage> users, Metrics metrics) {
        return addresses(controllerListeners, tls, users, metrics);
    }

    /** The encrypted listeners on which this node accepts connections, or to which it connects. */
    Map<String, SecurityProtocol> encrypted(QuorumSettings quorum) {
        Map<String, SecurityProtocol> encrypted = new LinkedHashMap<>();
        encrypted.put(quorum.listenerName(), ofControllers);
        listeners.forEach(listener -> encrypted.put(listener.name(), listener.securityProtocol()));
        controllerListeners.forEach(listener -> encrypted.put(listener.name(), listener.securityProtocol()));
        encrypted.values().removeIf(protocol -> !protocol.encrypted());
        return encrypted;
    }

    TlsSettings tls(String listener, BrokerConfigs configs, QuorumSettings quorum) {
        return TlsReader.read(
                listener,
                encrypted(quorum).get(listener),
                new StoreValues(configs, sources).of(listener),
                use(listener, quorum));
    }

    private TlsSettings.Use use(String listener, QuorumSettings quorum) {
        boolean isOfQuorum = quorum.isOpen() && listener.equals(quorum.listenerName());
        if (isOfQuorum && controllerListeners.isEmpty()) {
            return TlsSettings.Use.TO_CONTROLLERS;
        }
        if (!isOfQuorum && !listener.equals(interBrokerListenerName)) {
            return TlsSettings.Use.FOR_CLIENTS;
        }
        return quorum.hasOthers() ? TlsSettings.Use.BETWEEN_NODES : TlsSettings.Use.FOR_LATER_NODES;
    }

    /** True if the clients of some listener must log in, or show a certificate. */
    public boolean hasLogins(Map<String, String> given) {
        return listeners.stream().anyMatch(listener -> HttpPortKeys.needsLogin(listener, given));
    }

    /** The names, in lower case, that lead to this node and to one of its HTTP servers. */
    public Set<String> hostNames(Endpoint server) {
        return Stream.concat(
                        Stream.of(server.host()),
                        listeners.stream()
                                .map(one -> one.advertised().map(Endpoint::host).orElse(one.host())))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
    }

    private List<ListenAddress> addresses(
            List<Listener> wanted, Optional<TlsEndpoints> tls, Supplier<SecurityImage> users, Metrics metrics) {
        return wanted.stream()
                .map(listener -> address(listener, tls, users, metrics))
                .toList();
    }

    /** This node's login at the same listener of other nodes. */
    private Optional<ClientLogin> ownLoginAt(Listener listener) {
        if (listener.name().equals(interBrokerListenerName)) {
            return ownLogins.atBrokers();
        }
        return controllerListeners.contains(listener) ? ownLogins.atControllers() : Optional.empty();
    }

    private ListenAddress address(
            Listener listener, Optional<TlsEndpoints> tls, Supplier<SecurityImage> users, Metrics metrics) {
        Optional<Supplier<Login>> logins = listener.security() instanceof Security.Sasl sasl
                ? Optional.of(new SaslLogins(
                        sasl.logins(), users, metrics, listener.name(), sasl.disconnects(), ownLoginAt(listener)))
                : Optional.empty();
        return new ListenAddress(
                listener.name(),
                listener.host(),
                listener.port(),
                listeners.size() > 1 && listener.name().equals(interBrokerListenerName),
                tls.flatMap(endpoints -> endpoints.of(listener.name())),
                logins);
    }
}
