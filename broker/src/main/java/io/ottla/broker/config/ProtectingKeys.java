package io.ottla.broker.config;

import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.access.AccessPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the keys that say who gets in, and with which rights. Such a key stops the start if it is written so that it
 * has no effect. Keys for TLS and logins are harmless on a node whose listeners have neither.
 */
final class ProtectingKeys {
    private static final String SUPER_USERS = "super.users";
    private static final String ALLOW_WITHOUT_ACL = "allow.everyone.if.no.acl.found";
    private static final String JAAS = "sasl.jaas.config";

    /** The beginnings of keys. Those of clients, such as {@code sasl.mechanism}, are harmless in a broker's file. */
    private static final List<String> OF_CONNECTIONS = List.of(
            "ssl.",
            "tls.",
            "sasl.enable",
            "sasl.jaas.",
            "sasl.kerberos.",
            "sasl.login.",
            "sasl.oauthbearer.",
            "sasl.server.",
            "connections.max.reauth",
            "delegation.token.",
            "principal.builder");

    private static final List<String> OF_RIGHTS =
            List.of("authorizer.", "super.user", "allow.everyone", "create.topic.policy", "alter.config.policy");

    private final NodeKeys keys;
    private final ListenerReader listeners;

    ProtectingKeys(NodeKeys keys, ListenerReader listeners) {
        this.keys = keys;
        this.listeners = listeners;
    }

    /** True for a key about TLS, logins or rights. */
    static boolean has(String key) {
        return isOf(OF_CONNECTIONS, key) || isOf(OF_RIGHTS, key);
    }

    private static boolean isOf(List<String> beginnings, String key) {
        String name = ListenerKey.generalOf(key.toLowerCase(Locale.ROOT));
        for (String beginning : beginnings) {
            if (name.startsWith(beginning) || (name.startsWith("listener") && name.contains("." + beginning))) {
                return true;
            }
        }
        return false;
    }

    /** Refuses keys with wrong names, and rules of access that would not hold. */
    void check() {
        for (String key : keys.values().keySet()) {
            if (!UnknownKeys.isKnown(key)) {
                checkUnknown(key);
            } else if (key.startsWith(ListenerKey.PREFIX) && matters(key)) {
                checkScope(key);
            }
        }
        Optional<AccessPolicy> policy = AccessKeys.policy(keys.values());
        if (policy.isPresent()) {
            policy.get().superUsers().stream().sorted().forEach(ProtectingKeys::checkSuperUser);
        } else if (keys.has(ALLOW_WITHOUT_ACL) && !keys.get(ALLOW_WITHOUT_ACL).equalsIgnoreCase("true")) {
            throw SettingsException.about(
                    ALLOW_WITHOUT_ACL,
                    ALLOW_WITHOUT_ACL + " keeps nobody out without an authorizer; remove it,"
                            + " or set authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        }
        checkLogins();
    }

    private boolean matters(String key) {
        return isOf(OF_RIGHTS, key) || (isOf(OF_CONNECTIONS, key) && !listeners.arePlain());
    }

    private void checkUnknown(String key) {
        String value = keys.get(key);
        // Kubernetes sets such variables for each service, such as KAFKA_TLS_SERVICE_HOST for "kafka-tls".
        if (value.isEmpty() || key.matches(".*\\.(service\\.host|port(\\..*)?)")) {
            return;
        }
        Optional<String> meant = UnknownKeys.closest(key);
        boolean setsProtocol = value.contains("SSL") || value.contains("SASL");
        if (matters(key)
                || meant.filter(known -> matters(known) || setsProtocol).isPresent()) {
            throw SettingsException.about(
                    key,
                    "unknown key " + key + ", which could leave this node less protected than you want; "
                            + meant.map(known -> "did you mean " + known + "?").orElse("correct or remove it"));
        }
    }

    private void checkScope(String key) {
        ListenerKey own = ListenerKey.parse(key).orElseThrow();
        if (isOf(OF_RIGHTS, key)) {
            throw SettingsException.about(key, key + " has no effect for a single listener; write " + own.general());
        }
        // The nodes of a cluster may share their keys, and have different listeners.
        String spelt = own.speltFor(listeners.names())
                .orElseThrow(() -> SettingsException.about(
                        key,
                        key + " has no effect, since listener.security.protocol.map has no listener \"" + own.scope()
                                + "\"; correct or remove it. This node uses "
                                + String.join(", ", listeners.inUse().keySet())));
        if (!spelt.equals(key)) {
            throw SettingsException.about(key, key + " has no effect in this spelling; write " + spelt);
        }
    }

    /** Refuses an entry that matches no client. */
    private static void checkSuperUser(String user) {
        if (user.matches(".*[,\\s]User:.*")) {
            throw SettingsException.wrong(SUPER_USERS, user, "semicolons between users");
        }
        if (user.matches(".*=.*[^\\\\],\\s+[\\w.]+=.*")) {
            throw SettingsException.wrong(
                    SUPER_USERS, user, "names of certificates with no blanks after commas, as in User:CN=a,O=b");
        }
        if (!user.matches("User:[^\\s\"'*].*") || user.matches("[^=]*\\s#.*")) {
            throw SettingsException.wrong(
                    SUPER_USERS, user, "User: and a name, without quotes, wildcards or comments, as in User:a;User:b");
        }
    }

    /** Checks the keys that listeners with logins ignore, as in Kafka. */
    private void checkLogins() {
        for (String key : keys.values().keySet()) {
            if (key.equals(JAAS)
                    || (key.endsWith(JAAS)
                            && ListenerKey.parse(key)
                                    .filter(own -> !own.scope().contains("."))
                                    .isPresent())) {
                checkJaasWithoutMechanism(key);
            }
        }
        if (keys.get("ssl.client.auth").equalsIgnoreCase("required")
                && !listeners.inUse().containsValue(SecurityProtocol.SSL)) {
            listeners.inUse().forEach((name, protocol) -> {
                String own = ListenerKey.prefix(name) + "ssl.client.auth";
                if (protocol.encrypted() && !keys.has(own)) {
                    keys.warnings()
                            .add("listener " + name
                                    + " asks clients for a login, but for no certificate: with SASL_SSL," + " only "
                                    + own + "=required does that");
                }
            });
        }
    }

    /** Such a key is harmless if it has only a client's login, or users that a listener has anyway. */
    private void checkJaasWithoutMechanism(String key) {
        String problem = key
                + " has no effect: the key must name a listener and a mechanism, as in listener.name.x.plain." + JAAS;
        List<Map<String, String>> users = listeners.forClients().stream()
                .flatMap(listener -> listener.security() instanceof Security.Sasl sasl
                        ? Stream.of(sasl.logins().plainUsers())
                        : Stream.empty())
                .toList();
        boolean losesUser = Pattern.compile("\\suser_([^\\s=]+)\\s*=")
                .matcher(keys.get(key))
                .results()
                .anyMatch(user -> users.stream().noneMatch(known -> known.containsKey(user.group(1))));
        if (losesUser && !users.isEmpty()) {
            throw SettingsException.about(key, problem);
        }
        keys.warnings().add(problem);
    }
}
