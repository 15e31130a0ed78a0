package io.ottla.broker.config;

import io.ottla.broker.net.tls.PrincipalRules;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.Secret;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the {@code ssl.*} settings of one listener. {@code listener.name.<name>.ssl.*} takes precedence over {@code
 * ssl.*}.
 */
final class TlsReader {
    private static final String PREFIX = ListenerKey.PREFIX;

    /** Ottla does the work of this class itself. */
    private static final String KAFKAS_FACTORY = "org.apache.kafka.common.security.ssl.DefaultSslEngineFactory";

    private final String prefix;
    private final Map<String, String> given;

    private TlsReader(String listener, Map<String, String> given) {
        this.prefix = ListenerKey.prefix(listener);
        this.given = given;
    }

    /**
     * @param listener the name of the listener, in upper case
     * @param given all keys that are set
     * @throws SettingsException when a value is wrong
     */
    static TlsSettings read(
            String listener, SecurityProtocol protocol, Map<String, String> given, TlsSettings.Use use) {
        TlsSettings settings = new TlsReader(listener, given).settings(listener, protocol, use);
        OpenDoors.checkTrust(settings, given);
        return settings;
    }

    /** Reads the settings as those of a listener for clients. */
    static TlsSettings read(String listener, SecurityProtocol protocol, Map<String, String> given) {
        return read(listener, protocol, given, TlsSettings.Use.FOR_CLIENTS);
    }

    /** The {@code ssl.*} keys that clients have set for a listener, with their values. */
    static Map<String, String> dynamicKeys(String listener, BrokerConfigs configs) {
        Map<String, String> own = new LinkedHashMap<>(configs.dynamicOfThis());
        own.keySet().removeIf(key -> !key.startsWith(ListenerKey.prefix(listener) + "ssl."));
        return own;
    }

    /** Refuses a misspelt key from a client. If it were ignored, the listener would be less strict than it seems. */
    static void checkKey(String name) {
        // The key listener.name.ssl.max.connections is no TLS setting. In it, "ssl" is the name of the listener.
        int dot = name.startsWith(PREFIX) ? name.lastIndexOf(".ssl.") : -1;
        boolean isOfListener = dot >= PREFIX.length();
        String key = isOfListener ? name.substring(dot + 1) : name;
        if (key.startsWith("ssl.") && ConfigDefinitions.broker().find(key).isEmpty()) {
            throw new SettingsException(
                    "unknown key " + name + "; a misspelt key could leave TLS less strict than you want");
        }
        if (isOfListener && !name.equals(name.toLowerCase(Locale.ROOT))) {
            throw new SettingsException(
                    "key " + name + " has no effect with capital letters; write " + name.toLowerCase(Locale.ROOT));
        }
    }

    private TlsSettings settings(String listener, SecurityProtocol protocol, TlsSettings.Use use) {
        if (!List.of("", KAFKAS_FACTORY).contains(text("ssl.engine.factory.class"))) {
            throw wrong("ssl.engine.factory.class", "nothing, since Ottla loads no plug-in classes for TLS");
        }
        return new TlsSettings(
                listener,
                new TlsSettings.Store(
                        "ssl.keystore.",
                        text("ssl.keystore.type"),
                        text("ssl.keystore.location"),
                        secret("ssl.keystore.password"),
                        secret("ssl.key.password"),
                        secret("ssl.keystore.key"),
                        secret("ssl.keystore.certificate.chain")),
                new TlsSettings.Store(
                        "ssl.truststore.",
                        text("ssl.truststore.type"),
                        text("ssl.truststore.location"),
                        secret("ssl.truststore.password"),
                        Secret.NONE,
                        Secret.NONE,
                        secret("ssl.truststore.certificates")),
                new TlsSettings.Algorithms(
                        text("ssl.protocol"),
                        list("ssl.enabled.protocols"),
                        list("ssl.cipher.suites"),
                        text("ssl.keymanager.algorithm"),
                        text("ssl.trustmanager.algorithm"),
                        text("ssl.provider"),
                        text("ssl.secure.random.implementation")),
                clientAuth(protocol),
                principalRules(),
                text("ssl.endpoint.identification.algorithm"),
                new TlsSettings.OwnCertificate(
                        use, isAllowed("ssl.allow.dn.changes"), isAllowed("ssl.allow.san.changes")));
    }

    /** As in Kafka, listeners with SASL ignore the general key {@code ssl.client.auth}. */
    private TlsSettings.ClientAuth clientAuth(SecurityProtocol protocol) {
        String key = "ssl.client.auth";
        if (protocol.authenticated() && !given.containsKey(prefix + key)) {
            return TlsSettings.ClientAuth.NONE;
        }
        return TlsSettings.ClientAuth.valueOf(text(key).toUpperCase(Locale.ROOT));
    }

    private PrincipalRules principalRules() {
        String key = "ssl.principal.mapping.rules";
        Optional<PrincipalRules> rules = PrincipalRules.parse(text(key));
        if (rules.isEmpty()) {
            throw wrong(key, "DEFAULT, or RULE:pattern/replacement/ with L or U at the end, separated by commas");
        }
        return rules.get();
    }

    private boolean isAllowed(String name) {
        return (Boolean) value(name);
    }

    private String text(String name) {
        Object value = value(name);
        return value == null ? "" : ((String) value).strip();
    }

    private Secret secret(String name) {
        Object value = value(name);
        return value == null ? Secret.NONE : (Secret) value;
    }

    private List<String> list(String name) {
        Object value = value(name);
        return value == null
                ? List.of()
                : ((List<?>) value).stream().map(String.class::cast).toList();
    }

    private Object value(String name) {
        ConfigKey key = ConfigDefinitions.broker().get(name);
        String text = given.getOrDefault(prefix + name, given.get(name));
        if (text == null) {
            return key.defaultValue();
        }
        try {
            return key.parse(text);
        } catch (InvalidConfigException e) {
            throw wrong(name, Allowed.of(key));
        }
    }

    /** The exception for a wrong value. Hides secrets. */
    private SettingsException wrong(String name, String allowed) {
        String key = given.containsKey(prefix + name) ? prefix + name : name;
        return SettingsException.wrong(key, given.get(key), allowed);
    }
}
