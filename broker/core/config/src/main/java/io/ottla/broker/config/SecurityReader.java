package io.ottla.broker.config;

import io.ottla.broker.config.provider.PluginHost;
import io.ottla.broker.net.tls.ClientTls;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.OwnLogins;
import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.broker.security.sasl.WrongKeyException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Reads how each listener protects its connections, and how this node logs in to others. */
public final class SecurityReader {
    static final String AT_BROKERS = "sasl.mechanism.inter.broker.protocol";
    static final String AT_CONTROLLERS = "sasl.mechanism.controller.protocol";

    private SecurityReader() {}

    /**
     * @param listener the name of the listener, in upper case
     * @param given the configuration keys that were set explicitly, with their values
     */
    static Security read(String listener, SecurityProtocol protocol, Map<String, String> given) {
        Optional<Security.Tls> tls = Optional.empty();
        if (protocol.encrypted()) {
            tls = Optional.of(new Security.Tls());
            checkHasKeys(listener, protocol, given);
        }
        if (protocol.authenticated()) {
            return logins(listener, given, tls);
        }
        return tls.isPresent() ? tls.get() : Security.PLAIN;
    }

    /** Checks the keys of a listener as far as that needs neither secrets nor files. */
    static void checkWithoutSecrets(String listener, SecurityProtocol protocol, Map<String, String> given) {
        if (protocol.encrypted()) {
            TlsReader.read(listener, protocol, given);
        }
        if (protocol.authenticated()) {
            try {
                new SaslSettingsReader(listener, given, SecurityReader::issuerTls).mechanisms();
            } catch (WrongKeyException e) {
                throw SettingsException.about(e.key(), e.getMessage());
            }
        }
    }

    private static void checkHasKeys(String listener, SecurityProtocol protocol, Map<String, String> given) {
        if (!TlsReader.read(listener, protocol, given).keys().isSet()) {
            throw new SettingsException("listener " + listener + " needs a certificate: set ssl.keystore.location to a"
                    + " file with a private key and its certificates");
        }
    }

    private static Security logins(String listener, Map<String, String> given, Optional<Security.Tls> tls) {
        try {
            SaslSettingsReader reader = new SaslSettingsReader(listener, given, SecurityReader::issuerTls);
            return new Security.Sasl(tls, reader.settings(), reader.disconnects());
        } catch (WrongKeyException e) {
            throw SettingsException.about(e.key(), e.getMessage());
        }
    }

    /**
     * Reads how this node logs in to other nodes.
     *
     * @param interBrokerListener empty if this node is no broker
     */
    static OwnLogins ownLogins(
            Map<String, String> given, ListenerReader listeners, QuorumSettings quorum, String interBrokerListener) {
        Optional<ClientLogin> atBrokers = interBrokerListener.isEmpty()
                ? Optional.empty()
                : ownLogin(interBrokerListener, AT_BROKERS, given, listeners, quorum.hasOthers());
        Optional<ClientLogin> atControllers =
                ownLogin(quorum.listenerName(), AT_CONTROLLERS, given, listeners, quorum.hasOthers());
        return new OwnLogins(atBrokers, atControllers);
    }

    /**
     * Reads how this node logs in to a listener of other nodes. Returns empty if the listener needs no login. If there
     * are no other nodes, a login is read only if {@code key} is set.
     *
     * @param key the key for the login's mechanism
     */
    private static Optional<ClientLogin> ownLogin(
            String listener, String key, Map<String, String> given, ListenerReader listeners, boolean hasOthers) {
        if (!listeners.hasLogins(listener) || !(hasOthers || given.containsKey(key))) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SaslSettingsReader(listener, given, SecurityReader::issuerTls)
                    .ownLogin(key, PluginHost::login));
        } catch (WrongKeyException e) {
            throw SettingsException.about(e.key(), e.getMessage());
        }
    }

    /** Reads the options {@code ssl.*} of a login module like the keys of a listener, and tries their files. */
    public static IssuerTls issuerTls(Map<String, String> options) throws IOException {
        try {
            options.keySet().forEach(TlsReader::checkKey);
            TlsSettings settings = TlsReader.read("ISSUER", SecurityProtocol.SSL, options);
            var _ = new ClientTls(settings);
            return client -> new ClientTls(settings).applyTo(client);
        } catch (SettingsException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
