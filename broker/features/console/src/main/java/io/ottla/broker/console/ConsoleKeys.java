package io.ottla.broker.console;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.HttpPortKeys;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NetworkSettings;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.NodeKeys;
import io.ottla.broker.config.OpenDoors;
import io.ottla.broker.config.OttlaKeys;
import io.ottla.broker.config.SecurityProtocol;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.console.oidc.OidcKeys;
import io.ottla.broker.console.oidc.OidcSettings;
import io.ottla.controller.configdef.ConfigValues;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;

/** Reads and checks the keys of the console. */
public final class ConsoleKeys implements FeatureKeys {
    private static final HttpPortKeys PORT =
            new HttpPortKeys(OttlaKeys.CONSOLE_LISTENER, OttlaKeys.CONSOLE_LOGINS_LISTENER, "the console", true);

    /** The address that serves the console, if any. */
    public static Optional<Endpoint> address(NodeConfig config) {
        return PORT.address(config.configs().given(), config.node());
    }

    /**
     * The listener by which the console asks the brokers, and whose TLS and logins it takes on. Unless the settings
     * name a listener, this is the strictest one that the console can use. Called only if the node serves a console.
     */
    public static Listener source(NodeConfig config) {
        return source(config.configs().given(), config.network());
    }

    private static Listener source(Map<String, String> given, NetworkSettings network) {
        String betweenBrokers = network.interBrokerListenerName();
        boolean arePlain = network.listeners().stream()
                .allMatch(listener -> listener.securityProtocol() == SecurityProtocol.PLAINTEXT);
        return PORT.chosen(network.listeners(), given)
                .orElseGet(() -> arePlain
                        ? network.listener(betweenBrokers).orElseThrow()
                        : PORT.strictest(network.listeners(), betweenBrokers, given));
    }

    /** The console's single sign-on, if it has one. Called only if the node serves a console. */
    public static Optional<OidcSettings> signOn(NodeConfig config) {
        return signOn(config.configs().given(), config.network());
    }

    private static Optional<OidcSettings> signOn(Map<String, String> given, NetworkSettings network) {
        return given.containsKey(OidcSettings.CLIENT_ID)
                ? Optional.of(OidcKeys.read(given, source(given, network)))
                : Optional.empty();
    }

    /** The changes that users may make in the console. */
    public static Writes writes(NodeConfig config) {
        return writes(config.configs().given());
    }

    private static Writes writes(Map<String, String> given) {
        String text = given.getOrDefault(Writes.KEY, Writes.MESSAGES.value());
        for (Writes writes : Writes.values()) {
            if (writes.value().equalsIgnoreCase(text.strip())) {
                return writes;
            }
        }
        throw SettingsException.wrong(Writes.KEY, text, "none, messages, all or admin");
    }

    @Override
    public void warnOfIdleKeys(NodeKeys keys, ConfigValues values) {
        boolean isOn = keys.has(OttlaKeys.CONSOLE_LISTENER);
        if (!isOn) {
            keys.warnOfIdle(Writes.KEY::equals, OttlaKeys.CONSOLE_LISTENER + " is not set");
        }
        PORT.warnOfIdleChoice(keys);
        String neededForSignOn = isOn ? OidcSettings.CLIENT_ID : OttlaKeys.CONSOLE_LISTENER;
        if (!keys.has(neededForSignOn)) {
            keys.warnOfIdle(key -> key.startsWith(OidcSettings.PREFIX), neededForSignOn + " is not set");
        }
    }

    @Override
    public void check(CoreSettings core) {
        Map<String, String> given = core.configs().given();
        Optional<Endpoint> address = PORT.address(given, core.node());
        if (address.isPresent()) {
            checkLogins(address.get(), source(given, core.network()), given);
            var _ = writes(given);
            var _ = signOn(given, core.network());
        }
    }

    /** Refuses a console that shows all messages to other machines without a login. */
    private static void checkLogins(Endpoint address, Listener source, Map<String, String> given) {
        boolean isAskedFor = !given.getOrDefault(PORT.choiceKey(), "").isBlank() || OpenDoors.isInImage();
        if (!isAskedFor && !HttpPortKeys.needsLogin(source, given) && !isLoopback(address.host())) {
            throw SettingsException.about(
                    PORT.addressKey(),
                    "anyone who reaches the console at " + address + " could read all messages, since no listener has"
                            + " logins: write " + PORT.addressKey() + "=localhost:" + address.port() + ", or set "
                            + PORT.choiceKey() + "=" + source.name() + " to open it without logins");
        }
    }

    /** Asks no name server, since a name may lead elsewhere tomorrow. */
    private static boolean isLoopback(String host) {
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException isName) {
            return false;
        }
    }
}
