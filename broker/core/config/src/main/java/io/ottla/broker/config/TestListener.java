package io.ottla.broker.config;

import io.ottla.broker.net.tls.TlsSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of the control for tests. */
public final class TestListener {
    /** The address that serves the control; none unless it is set. */
    public static final String KEY = "ottla.test.listener";

    /** Whether a node with logins or an authorizer may serve the control, which knows neither. */
    public static final String BYPASS_KEY = "ottla.test.bypass.security";

    private TestListener() {}

    public static Optional<Endpoint> of(NodeConfig settings) {
        return Optional.ofNullable(settings.configs().given().get(KEY)).map(TestListener::address);
    }

    private static Endpoint address(String text) {
        Endpoint found = Endpoint.parse(text.strip())
                .orElseThrow(() -> SettingsException.wrong(KEY, text, "host:port, or :port for this machine alone"));
        return found.host().isEmpty() ? new Endpoint("localhost", found.port()) : found;
    }

    /** Called if {@link #KEY} is set. */
    static void check(Map<String, String> given, NodeSettings node, NetworkSettings network) {
        String text = given.get(KEY);
        Endpoint unused = address(text);
        if (!node.isBroker()) {
            throw SettingsException.wrong(KEY, text, "nothing on a node that is only a controller");
        }
        String bypass = given.getOrDefault(BYPASS_KEY, "false").strip();
        if (!bypass.matches("(?i)true|false")) {
            throw SettingsException.wrong(BYPASS_KEY, bypass, "true or false");
        }
        boolean isSecured = !given.getOrDefault("authorizer.class.name", "").isBlank()
                || network.ofControllers().authenticated()
                || Stream.concat(network.listeners().stream(), network.controllerListeners().stream())
                        .anyMatch(listener -> hasLogins(listener, given));
        if (isSecured && !Boolean.parseBoolean(bypass)) {
            throw SettingsException.about(
                    KEY,
                    KEY
                            + " would let anybody read and delete records, past this node's logins and rights; remove it, or set "
                            + BYPASS_KEY + "=true on a node for tests");
        }
    }

    private static boolean hasLogins(Listener listener, Map<String, String> given) {
        SecurityProtocol protocol = listener.securityProtocol();
        return protocol.authenticated()
                || (protocol.encrypted()
                        && TlsReader.read(listener.name(), protocol, given).clientAuth()
                                != TlsSettings.ClientAuth.NONE);
    }

    /** The same settings, with other advertised addresses for the named listeners. */
    public static NodeConfig advertising(NodeConfig old, Map<String, Endpoint> addresses) {
        if (addresses.isEmpty()) {
            return old;
        }
        NetworkSettings network = old.network();
        List<Listener> listeners = network.listeners().stream()
                .map(one -> new Listener(
                        one.name(),
                        one.host(),
                        one.port(),
                        one.security(),
                        Optional.ofNullable(addresses.get(one.name())).or(one::advertised)))
                .toList();
        return new NodeConfig(
                old.node(),
                new NetworkSettings(
                        listeners,
                        network.controllerListeners(),
                        network.interBrokerListenerName(),
                        network.ofControllers(),
                        network.server(),
                        network.ownLogins(),
                        network.sources()),
                old.storage(),
                old.controller(),
                old.broker(),
                old.groups(),
                old.transactions(),
                old.transactionGuards(),
                old.configs(),
                old.warnings());
    }
}
