package io.ottla.broker.config;

import io.ottla.broker.net.tls.TlsSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Turns Bitnami's variables for TLS, and the files in its folder {@code certs}, into {@code ssl.*} keys. */
record BitnamiTls(BitnamiVariables variables, NodeKeys keys, ListenerReader listeners) {
    static final String PREFIX = "KAFKA_TLS_";
    static final String AUTH_SUFFIX = "_CLIENT_AUTH";
    static final String TYPE = "KAFKA_TLS_TYPE";
    static final String PASSWORD = "KAFKA_CERTIFICATE_PASSWORD";
    static final String TRUST_STORE = "KAFKA_TLS_TRUSTSTORE_FILE";

    private static final String CLIENT_AUTH = "KAFKA_TLS_CLIENT_AUTH";
    private static final String AUTH_KEY = "ssl.client.auth";
    private static final String KEY_STORE = "certs/kafka.keystore.jks";
    private static final String PEM = "PEM";

    /** The strictest comes last. */
    private static final List<String> AUTH_VALUES = List.of("none", "requested", "required");

    void apply() {
        List<String> given = variables.given(BitnamiVariables::isOfTls);
        Map<String, SecurityProtocol> encrypted = listeners.inUse();
        encrypted.values().removeIf(protocol -> !protocol.encrypted());
        if (encrypted.isEmpty()) {
            variables.warnWithoutEffect(given, "no listener has the protocol SSL or SASL_SSL");
            return;
        }
        if (!variables.areSurelyBitnamis() && keys.hasEnding("ssl.keystore.password")) {
            variables.warnWithoutEffect(given, "the settings have the password of the key store");
            return;
        }
        if (given.isEmpty() && variables.find(KEY_STORE).isEmpty()) {
            // Bitnami's image would not start. So these settings were not written for it, and its defaults do not hold.
            return;
        }
        given.stream().filter(name -> name.endsWith(AUTH_SUFFIX)).forEach(this::addClientAuth);
        if (encrypted.containsValue(SecurityProtocol.SSL)) {
            keys.offer(AUTH_KEY, "required");
        }
        variables.oneOf(TYPE, List.of("JKS", "PKCS12", PEM)).ifPresent(type -> {
            keys.offer("ssl.keystore.type", type);
            keys.offer("ssl.truststore.type", type);
        });
        addKeyStore();
        addTrustStore();
        variables.source(PASSWORD).ifPresent(this::addPassword);
        encrypted.forEach(this::checkStores);
    }

    private void addClientAuth(String variable) {
        if (variable.equals(CLIENT_AUTH)) {
            addClientAuth(variable, AUTH_KEY);
            return;
        }
        String name = variable.substring(PREFIX.length(), variable.length() - AUTH_SUFFIX.length());
        if (listeners.names().contains(name)) {
            addClientAuth(variable, ListenerKey.prefix(name) + AUTH_KEY);
        } else if (variables.oneOf(variable, AUTH_VALUES).orElseThrow().equals("none")) {
            variables.warnWithoutEffect(List.of(variable), "there is no listener " + name);
        } else {
            throw new SettingsException("there is no listener " + name + "; name one of "
                            + String.join(", ", listeners.inUse().keySet()))
                    .at(variable);
        }
    }

    private void addClientAuth(String variable, String key) {
        String wanted = variables.oneOf(variable, AUTH_VALUES).orElseThrow();
        keys.offer(key, wanted);
        if (AUTH_VALUES.indexOf(keys.get(key).toLowerCase(Locale.ROOT)) < AUTH_VALUES.indexOf(wanted)) {
            throw SettingsException.about(
                    key,
                    key + "=" + keys.get(key) + " contradicts " + variable + "=" + wanted + "; remove one of them");
        }
    }

    private boolean isPem(String store) {
        return keys.get(store + ".type").equalsIgnoreCase(PEM);
    }

    private void addKeyStore() {
        if (keys.has("ssl.keystore.location")) {
            return;
        }
        if (isPem("ssl.keystore")) {
            addText("ssl.keystore.key", "certs/kafka.keystore.key");
            addText("ssl.keystore.certificate.chain", "certs/kafka.keystore.pem");
        } else {
            variables.find(KEY_STORE).ifPresent(file -> keys.offer("ssl.keystore.location", file.toString()));
        }
    }

    private void addText(String key, String name) {
        variables.find(name).ifPresent(file -> keys.offer(key, ValueSource.ofFile(file, TYPE, "the form of " + file)));
    }

    private void addTrustStore() {
        if (!keys.has("ssl.truststore.certificates")) {
            variables
                    .text(TRUST_STORE)
                    .or(() -> variables.find(trustStore()).map(Path::toString))
                    .ifPresent(file -> keys.offer("ssl.truststore.location", file));
        }
    }

    private String trustStore() {
        return isPem("ssl.truststore") ? "certs/kafka.truststore.pem" : "certs/kafka.truststore.jks";
    }

    private void addPassword(ValueSource password) {
        keys.offer("ssl.key.password", password);
        for (String store : List.of("ssl.keystore", "ssl.truststore")) {
            if (!isPem(store)) {
                keys.offer(store + ".password", password);
            }
        }
    }

    private void checkStores(String listener, SecurityProtocol protocol) {
        TlsSettings tls = TlsReader.read(listener, protocol, keys.values());
        if (!tls.keys().isSet() && listeners.endpoints("listeners").containsKey(listener)) {
            throw new SettingsException("listener " + listener + " needs a certificate: mount kafka.keystore.jks in "
                    + variables.place("certs") + ", or kafka.keystore.key and kafka.keystore.pem with " + TYPE
                    + "=PEM");
        }
        // Without a trust store, any certificate from a public authority would get in.
        if (!tls.trusted().isSet() && tls.clientAuth() != TlsSettings.ClientAuth.NONE) {
            throw new SettingsException("listener " + listener + " needs a trust store to check its clients: mount "
                    + variables.place(trustStore()) + ", name a file by " + TRUST_STORE + ", or set " + CLIENT_AUTH
                    + "=none");
        }
    }
}
