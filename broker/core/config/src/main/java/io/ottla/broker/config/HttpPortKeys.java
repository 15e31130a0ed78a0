package io.ottla.broker.config;

import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.security.sasl.LoginClasses;
import io.ottla.broker.security.sasl.SaslMechanism;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads the two keys of a broker's HTTP port: its address, and the listener whose TLS and logins the port takes on. By
 * default, the port is no way around a login.
 *
 * @param server the port's name in messages, such as "the console"
 * @param connectsForUsers whether the port opens connections to brokers for its users, with the node's certificate
 */
public record HttpPortKeys(String addressKey, String choiceKey, String server, boolean connectsForUsers) {
    private static final List<SecurityProtocol> STRICTEST_FIRST = List.of(
            SecurityProtocol.SASL_SSL,
            SecurityProtocol.SASL_PLAINTEXT,
            SecurityProtocol.SSL,
            SecurityProtocol.PLAINTEXT);

    /** The port's address; empty if it is not set. An address without a host is for this machine alone. */
    public Optional<Endpoint> address(Map<String, String> given, NodeSettings node) {
        String text = given.get(addressKey);
        if (text == null) {
            return Optional.empty();
        }
        Endpoint found = Endpoint.parse(text.strip())
                .orElseThrow(
                        () -> SettingsException.wrong(addressKey, text, "host:port, or :port for this machine alone"));
        if (!node.isBroker()) {
            throw SettingsException.wrong(addressKey, text, "nothing on a node that is only a controller");
        }
        return Optional.of(found.host().isEmpty() ? new Endpoint("localhost", found.port()) : found);
    }

    /** Warns if a listener is chosen for a port that is off. */
    public void warnOfIdleChoice(NodeKeys keys) {
        if (!keys.has(addressKey)) {
            keys.warnOfIdle(choiceKey::equals, addressKey + " is not set");
        }
    }

    /** Returns the listener that the settings name for this port, if they name one. */
    public Optional<Listener> chosen(List<Listener> listeners, Map<String, String> given) {
        String name = given.getOrDefault(choiceKey, "").strip();
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Listener named = listeners.stream()
                .filter(listener -> listener.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> SettingsException.wrong(
                        choiceKey,
                        name,
                        "one of this broker's listeners: "
                                + listeners.stream().map(Listener::name).collect(Collectors.joining(", "))));
        Optional<String> obstacle = obstacle(named, given);
        if (obstacle.isPresent()) {
            throw SettingsException.wrong(choiceKey, name, "another listener while " + obstacle.get());
        }
        return Optional.of(named);
    }

    /**
     * Returns the strictest listener that the port can use. If any listener demands a login or a certificate, the result
     * demands one too. A listener that needs only a password comes first, since each browser and client can send one.
     *
     * @param betweenBrokers the name of the listener that comes last among equals. Brokers may have users of their own
     * @throws SettingsException if the port can use no listener
     */
    public Listener strictest(List<Listener> among, String betweenBrokers, Map<String, String> given) {
        Comparator<Listener> order = Comparator.comparing((Listener listener) -> !needsOnlyPassword(listener, given))
                .thenComparingInt(listener -> STRICTEST_FIRST.indexOf(listener.securityProtocol()))
                .thenComparing(listener -> listener.name().equals(betweenBrokers));
        List<Listener> withUsers =
                among.stream().filter(listener -> needsLogin(listener, given)).toList();
        List<Listener> candidates =
                (withUsers.isEmpty() ? among : withUsers).stream().sorted(order).toList();
        return candidates.stream()
                .filter(listener -> obstacle(listener, given).isEmpty())
                .findFirst()
                .orElseThrow(() -> SettingsException.wrong(
                        addressKey,
                        given.get(addressKey),
                        "nothing while "
                                + obstacle(candidates.getFirst(), given).orElseThrow()));
    }

    /**
     * Returns the chosen listener, or else the strictest, for a port that applications use. Avoids the listener between brokers, to which a plug-in may give all rights. That listener's certificates do not
     * count if clients have an encrypted listener of their own.
     */
    public Listener forClients(Map<String, String> given, NetworkSettings network) {
        String betweenBrokers = network.interBrokerListenerName();
        List<Listener> ofClients = network.listeners().stream()
                .filter(listener -> !listener.name().equals(betweenBrokers))
                .toList();
        boolean isApart = ofClients.stream()
                        .anyMatch(listener -> listener.securityProtocol().encrypted())
                && network.listener(betweenBrokers).orElseThrow().securityProtocol() == SecurityProtocol.SSL;
        return chosen(network.listeners(), given)
                .orElseGet(() -> strictest(isApart ? ofClients : network.listeners(), betweenBrokers, given));
    }

    /** The reason why the port cannot use a listener; empty if it can. */
    private Optional<String> obstacle(Listener listener, Map<String, String> given) {
        if (!(listener.security() instanceof Security.Sasl sasl)) {
            return Optional.empty();
        }
        if (sasl.logins().mechanisms().stream().allMatch(SaslMechanism.GSSAPI::equals)) {
            return Optional.of("listener " + listener.name() + " has only logins by GSSAPI, since " + server
                    + " needs SCRAM, PLAIN, OAUTHBEARER or certificates");
        }
        boolean mayMistakeUser = connectsForUsers
                && needsCertificate(listener, given)
                && new LoginClasses(listener.name(), given).builder().isPresent();
        return mayMistakeUser
                ? Optional.of("listener " + listener.name() + " has SASL, ssl.client.auth=required and a principal"
                        + " builder, since the builder would see the node's certificate for each user of " + server)
                : Optional.empty();
    }

    private static boolean needsOnlyPassword(Listener listener, Map<String, String> given) {
        return listener.security() instanceof Security.Sasl sasl
                && sasl.logins().mechanisms().stream().anyMatch(SaslMechanism::hasPasswords)
                && !needsCertificate(listener, given);
    }

    /** True if each client of the listener must log in, or show a certificate. */
    public static boolean needsLogin(Listener listener, Map<String, String> given) {
        return listener.securityProtocol().authenticated() || needsCertificate(listener, given);
    }

    private static boolean needsCertificate(Listener listener, Map<String, String> given) {
        SecurityProtocol protocol = listener.securityProtocol();
        return protocol.encrypted()
                && TlsReader.read(listener.name(), protocol, given).clientAuth() == ClientAuth.REQUIRED;
    }
}
