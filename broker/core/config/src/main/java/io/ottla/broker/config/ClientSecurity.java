package io.ottla.broker.config;

import io.ottla.broker.config.provider.ForbiddenProvider;
import io.ottla.broker.config.provider.PluginHost;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.LoginClasses;
import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.broker.security.sasl.WrongKeyException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The TLS and the login of a command or a mirror, from the keys of Kafka's clients. */
public record ClientSecurity(Optional<TlsSettings> tls, Optional<ClientLogin> login) {
    public static final ClientSecurity NONE = new ClientSecurity(Optional.empty(), Optional.empty());

    private static final String PROTOCOL = "security.protocol";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String JAAS = "sasl.jaas.config";

    /** The keys are read like those by which a node connects to a listener of this name. */
    private static final String LISTENER = "CLIENT";

    private static final String USER_OF_LIBRDKAFKA = "sasl.username";

    /** @throws SettingsException when the file cannot be read, or has a wrong value */
    public static ClientSecurity read(Path file) {
        return of(PropertiesFile.read(file), file);
    }

    /** Like {@link #read}, for the keys that the caller has read from the file. */
    public static ClientSecurity of(GivenKeys given, Path file) {
        try {
            ForbiddenProvider.in(given.values()).stream().findFirst().ifPresent(provider -> {
                throw SettingsException.about(provider.key(), provider.message());
            });
            return SettingsReader.withoutVariables(
                    given.values(), System.getenv(), keys -> of(keys, TlsSettings.Use.FOR_CLIENTS));
        } catch (SettingsException e) {
            throw e.at(given.places().getOrDefault(e.key(), file.toString()));
        }
    }

    /** Reads the keys by which a broker is the client of another cluster. Its certificate need not suit a server. */
    public static ClientSecurity ofBroker(Map<String, String> given) {
        return of(given, TlsSettings.Use.TO_CONTROLLERS);
    }

    private static ClientSecurity of(Map<String, String> given, TlsSettings.Use use) {
        Map<String, String> keys = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        keys.putAll(given);
        String name = SettingValue.plain(PROTOCOL, keys.getOrDefault(PROTOCOL, "PLAINTEXT"));
        SecurityProtocol protocol = ListenerReader.protocolNamed(name)
                .orElseThrow(
                        () -> SettingsException.wrong(PROTOCOL, name, "PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL"));
        return new ClientSecurity(
                protocol.encrypted() ? Optional.of(TlsReader.read(LISTENER, protocol, keys, use)) : Optional.empty(),
                protocol.authenticated() ? Optional.of(login(keys)) : Optional.empty());
    }

    private static ClientLogin login(Map<String, String> keys) {
        String mechanism = SettingValue.plain(MECHANISM, keys.getOrDefault(MECHANISM, "GSSAPI"));
        String jaasOfNode = ListenerKey.prefix(LISTENER) + mechanism.toLowerCase(Locale.ROOT) + "." + JAAS;
        Map<String, String> ofNode = new LinkedHashMap<>(keys);
        ofNode.put(SecurityReader.AT_BROKERS, mechanism);
        ofNode.put(jaasOfNode, keys.getOrDefault(JAAS, ""));
        for (String key : LoginClasses.OF_MECHANISM) {
            if (ofNode.containsKey(key)) {
                ofNode.put(jaasOfNode.replace(JAAS, key), ofNode.remove(key));
            }
        }
        try {
            return SaslSettingsReader.ofCommand(LISTENER, ofNode, SecurityReader::issuerTls)
                    .ownLogin(SecurityReader.AT_BROKERS, PluginHost::login);
        } catch (WrongKeyException e) {
            if (keys.containsKey(USER_OF_LIBRDKAFKA) && !keys.containsKey(JAAS)) {
                throw SettingsException.about(
                        USER_OF_LIBRDKAFKA,
                        USER_OF_LIBRDKAFKA + " is a key of librdkafka; set " + MECHANISM + " and " + JAAS
                                + " instead, as for Kafka's tools");
            }
            UnaryOperator<String> ofClient =
                    text -> text.replace(jaasOfNode, JAAS).replace(SecurityReader.AT_BROKERS, MECHANISM);
            String cause = keys.containsKey(MECHANISM) ? "" : MECHANISM + " is not set, so the login is by Kerberos: ";
            throw SettingsException.about(ofClient.apply(e.key()), cause + ofClient.apply(e.getMessage()));
        }
    }
}
