package io.ottla.broker.config;

import io.ottla.broker.security.sasl.LoginClasses;
import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.controller.access.AccessKeys;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the keys that say who gets in, and with which rights. A misspelt key stops the start if the node would let more
 * clients in without the key, as with {@code ssl.client.auht=required}. Other mistakes only get a warning, since Kafka
 * starts with them: keys that Kafka lacks too, keys for listeners or protocols that the node lacks, and mistakes that
 * lock a user out.
 */
final class ProtectingKeys {
    private static final String SUPER_USERS = "super.users";
    private static final String ALLOW_WITHOUT_ACL = "allow.everyone.if.no.acl.found";
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String CLIENT_AUTH = "ssl.client.auth";
    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String JAAS = "sasl.jaas.config";

    private static final List<String> OF_TLS = List.of("ssl.", "tls.");

    /** The beginnings of keys. Those of clients, such as {@code sasl.mechanism}, are harmless in a broker's file. */
    private static final List<String> OF_LOGINS = List.of(
            "sasl.enable",
            "sasl.jaas.",
            "sasl.kerberos.",
            "sasl.login.",
            "sasl.oauthbearer.",
            "sasl.server.",
            "ottla.oauthbearer.",
            "connections.max.reauth",
            "delegation.token.",
            "principal.builder");

    private static final List<String> OF_RIGHTS =
            List.of("authorizer.", "super.user", "allow.everyone", "create.topic.policy", "alter.config.policy");

    /** Maps the beginning of an unknown key to the key that is meant, where the two differ by more than a typo. */
    private static final Map<String, String> OF_RULES = Map.ofEntries(
            Map.entry("ssl.client", CLIENT_AUTH),
            Map.entry("tls.client", CLIENT_AUTH),
            Map.entry("sasl.oauthbearer.audience", "sasl.oauthbearer.expected.audience"),
            Map.entry("sasl.oauthbearer.issuer", "sasl.oauthbearer.expected.issuer"),
            Map.entry("sasl.oauthbearer.expected.aud", "sasl.oauthbearer.expected.audience"),
            Map.entry("sasl.oauthbearer.expected.iss", "sasl.oauthbearer.expected.issuer"),
            Map.entry("sasl.server.callback", "sasl.server.callback.handler.class"),
            Map.entry("connections.max.reauth", "connections.max.reauth.ms"),
            Map.entry("principal.builder", "principal.builder.class"),
            Map.entry("authorizer.class", AUTHORIZER),
            Map.entry("authorizer.name", AUTHORIZER),
            Map.entry("create.topic.policy", "create.topic.policy.class.name"),
            Map.entry("alter.config.policy", "alter.config.policy.class.name"));

    /** The beginnings of unknown keys that name a trust store, such as librdkafka's {@code ssl.ca.location}. */
    private static final List<String> OF_TRUST = List.of("ssl.trust", "ssl.ca.");

    /** These keys only let clients in or give them rights, so a node without them is not less protected. */
    private static final List<String> GRANTING = List.of(SUPER_USERS, ALLOW_WITHOUT_ACL, MECHANISMS);

    /** The beginnings of the keys that a plug-in may have for itself, by a part of the key that names the plug-in. */
    private static final Map<String, List<String>> OF_PLUGINS = Map.of(
            "create.topic.policy",
            List.of("create.topic.policy"),
            "alter.config.policy",
            List.of("alter.config.policy"),
            AUTHORIZER,
            List.of("authorizer.", "allow.everyone"),
            "principal.builder",
            List.of("principal.builder", "ssl.principal"),
            "callback.handler",
            List.of("sasl.oauthbearer.", "sasl.server.callback"));

    private final NodeKeys keys;
    private final List<String> plugins;
    private final ListenerReader listeners;

    ProtectingKeys(NodeKeys keys, ListenerReader listeners) {
        this.keys = keys;
        this.plugins = ForeignClasses.keys(keys.values());
        this.listeners = listeners;
    }

    /** True for a key about TLS, logins or rights. */
    static boolean has(String key) {
        return isOf(OF_TLS, key) || isOf(OF_LOGINS, key) || isOf(OF_RIGHTS, key);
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

    /** Refuses keys with wrong names, and warns of other keys without effect. */
    void check() {
        for (String key : keys.values().keySet()) {
            if (!UnknownKeys.isKnown(key)) {
                checkUnknown(key);
            } else if (key.startsWith(ListenerKey.PREFIX) && matters(key)) {
                checkScope(key);
            }
        }
        AccessKeys.policy(keys.values()).ifPresent(policy -> checkSuperUsers(policy.superUsers()));
        checkLogins();
    }

    /** True if this node could let more clients in, or give them more rights, without this key. */
    boolean restrictsAccess(String key) {
        return matters(key) && !GRANTING.contains(key);
    }

    private boolean matters(String key) {
        return isOf(OF_RIGHTS, key)
                || (isOf(OF_LOGINS, key) && !listeners.arePlain())
                || (isOf(OF_TLS, key) && listeners.inUse().values().stream().anyMatch(SecurityProtocol::encrypted));
    }

    private void checkUnknown(String key) {
        String value = keys.get(key);
        // Kubernetes sets such variables for each service, such as KAFKA_TLS_SERVICE_HOST for "kafka-tls".
        if (value.isEmpty() || key.matches(".*\\.(service\\.host|port(\\..*)?)")) {
            return;
        }
        Optional<String> meant = UnknownKeys.closest(key).or(() -> closestOfListener(key));
        if (meant.filter(known -> keys.get(known).equals(value) || onlyGrants(known, value))
                .isPresent()) {
            return;
        }
        boolean setsProtocol = value.contains("SSL") || value.contains("SASL");
        if ((matters(key) && (standsForMissingRule(key) || standsForMissingTrust(key)) && !isForPlugin(key))
                || meant.filter(known -> matters(known) || setsProtocol).isPresent()) {
            throw SettingsException.about(
                    key,
                    "unknown key " + key + ", which could leave this node less protected than you want; "
                            + meant.map(known -> "did you mean " + known + "?").orElse("correct or remove it"));
        }
    }

    /** Finds a typo in a security key after the prefix of a listener that this node uses. */
    private Optional<String> closestOfListener(String key) {
        int start = ListenerKey.PREFIX.length();
        int dot = key.startsWith(ListenerKey.PREFIX) ? key.indexOf('.', start) : -1;
        for (; dot >= 0; dot = key.indexOf('.', dot + 1)) {
            String scope = key.substring(start, dot);
            Optional<String> meant = UnknownKeys.closest(key.substring(dot + 1))
                    .filter(ProtectingKeys::has)
                    .flatMap(general -> new ListenerKey(scope, general)
                            .speltFor(listeners.inUse().keySet()));
            if (meant.isPresent()) {
                return meant;
            }
        }
        return Optional.empty();
    }

    /** A listener's own mechanisms restrict access if they leave out a mechanism of the general list. */
    private boolean onlyGrants(String known, String value) {
        if (!ListenerKey.generalOf(known).equals(MECHANISMS) || known.equals(MECHANISMS)) {
            return GRANTING.contains(known);
        }
        List<String> general = List.of(keys.get(MECHANISMS).split("\\s*,\\s*", -1));
        return keys.has(known)
                || general.stream().allMatch(value::contains)
                || general.stream().noneMatch(value::contains);
    }

    private boolean standsForMissingRule(String key) {
        return OF_RULES.entrySet().stream()
                .anyMatch(rule -> isOf(List.of(rule.getKey()), key)
                        && listenersOf(key)
                                .anyMatch(
                                        name -> !valueAt(name, rule.getValue()).equalsIgnoreCase(keys.get(key))));
    }

    /** Without a trust store, a listener accepts the client certificates of all public authorities. */
    private boolean standsForMissingTrust(String key) {
        return isOf(OF_TRUST, key)
                && listenersOf(key)
                        .anyMatch(name -> valueAt(name, CLIENT_AUTH).matches("(?i)required|requested")
                                && valueAt(name, "ssl.truststore.location").isEmpty()
                                && valueAt(name, "ssl.truststore.certificates").isEmpty());
    }

    /** Returns the listener that an unknown key names, or else all listeners that such a key is about. */
    private Stream<String> listenersOf(String key) {
        Map<String, SecurityProtocol> inUse = listeners.inUse();
        List<String> named = inUse.keySet().stream()
                .filter(name -> ListenerKey.isFor(name, key))
                .toList();
        if (!named.isEmpty()) {
            return named.stream();
        }
        return inUse.keySet().stream()
                .filter(name -> isOf(OF_TLS, key)
                        ? inUse.get(name).encrypted()
                        : inUse.get(name) != SecurityProtocol.PLAINTEXT || isOf(OF_RIGHTS, key));
    }

    /** Returns the listener's own value of a known key, or else the general value. */
    private String valueAt(String listener, String general) {
        return keys.get(keys.values().keySet().stream()
                .filter(key -> ListenerKey.isFor(listener, key)
                        && ListenerKey.generalOf(key).equals(general))
                .findFirst()
                .orElse(general));
    }

    private boolean hasPlugin(String kind) {
        return plugins.stream().anyMatch(key -> key.contains(kind));
    }

    private boolean isForPlugin(String key) {
        return OF_PLUGINS.entrySet().stream().anyMatch(kind -> hasPlugin(kind.getKey()) && isOf(kind.getValue(), key));
    }

    private void checkScope(String key) {
        ListenerKey own = ListenerKey.parse(key).orElseThrow();
        if (isOf(OF_RIGHTS, key)) {
            throw SettingsException.about(key, key + " has no effect for a single listener; write " + own.general());
        }
        // The nodes of a cluster may share their keys, and have different listeners.
        Optional<String> spelt = own.speltFor(listeners.names());
        if (spelt.isEmpty()) {
            report(
                    key,
                    key + " has no effect, since listener.security.protocol.map has no listener \"" + own.scope()
                            + "\"; check the names of listener and mechanism. This node uses "
                            + String.join(", ", listeners.inUse().keySet()),
                    listeners.inUse().keySet().stream().anyMatch(name -> isMissedAt(name, own, keys.get(key))));
        } else if (!spelt.get().equals(key)) {
            report(
                    key,
                    key + " has no effect in this spelling; write " + spelt.get(),
                    own.speltFor(listeners.inUse().keySet()).isPresent()
                            && !keys.get(spelt.get()).equals(keys.get(key)));
        }
    }

    /** Tells a key that was meant for this listener from one that a removed listener has left behind. */
    private boolean isMissedAt(String listener, ListenerKey stray, String value) {
        boolean hasItsOwn = keys.values().keySet().stream()
                .anyMatch(key -> key.endsWith(stray.general())
                        && ListenerKey.parse(key)
                                .flatMap(own -> own.speltFor(List.of(listener)))
                                .isPresent());
        boolean letsAnybodyIn = listeners.inUse().get(listener) == SecurityProtocol.SSL && !keys.has(CLIENT_AUTH);
        boolean demandsCertificates = stray.general().equals(CLIENT_AUTH) && value.equalsIgnoreCase("required");
        return !hasItsOwn && (stray.resembles(listener) || (letsAnybodyIn && demandsCertificates));
    }

    private void report(String key, String problem, boolean stopsTheStart) {
        if (stopsTheStart) {
            throw SettingsException.about(key, problem);
        }
        keys.warnings().add(problem);
    }

    private void checkSuperUsers(Set<String> users) {
        if (hasPlugin(AUTHORIZER) || hasPlugin(LoginClasses.BUILDER)) {
            // Plug-ins have their own forms of names.
            return;
        }
        // A controller gets the groups from the brokers.
        boolean mayHaveGroups = keys.get("process.roles").strip().equals("controller")
                || keys.values().keySet().stream().anyMatch(key -> key.endsWith(SaslSettingsReader.GROUPS_CLAIM));
        users.stream()
                .filter(user -> !(mayHaveGroups && user.matches("Group:(?!\\*$|.*[,\\s](User|Group):)[^\\s\"'].*")))
                .sorted()
                .flatMap(user -> adviceFor(user).stream()
                        .map(advice -> SUPER_USERS + " has \"" + user + "\", which matches nobody; write " + advice))
                .forEach(keys.warnings()::add);
    }

    private static Optional<String> adviceFor(String user) {
        if (user.matches(".*[,\\s]User:.*")) {
            return Optional.of("semicolons between users");
        }
        if (user.matches(".*=.*[^\\\\],\\s+[\\w.]+=.*")) {
            return Optional.of("names of certificates with no blanks after commas, as in User:CN=a,O=b");
        }
        if (!user.matches("User:[^\\s\"'].*") || user.equals("User:*") || user.matches(".*\\s#.*")) {
            return Optional.of("User: and a name, without quotes, wildcards or comments, as in User:a;User:b");
        }
        return Optional.empty();
    }

    /** Checks the keys that listeners with logins ignore, as in Kafka. */
    private void checkLogins() {
        for (String key : keys.values().keySet()) {
            if (key.equals(JAAS)
                    || (key.endsWith(JAAS)
                            && ListenerKey.parse(key)
                                    .filter(own -> !own.scope().contains("."))
                                    .isPresent())) {
                keys.warnings()
                        .add(key
                                + " has no effect: the key must name a listener and a mechanism, as in"
                                + " listener.name.x.plain."
                                + JAAS);
            }
        }
        if (keys.get(CLIENT_AUTH).equalsIgnoreCase("required")
                && !listeners.inUse().containsValue(SecurityProtocol.SSL)) {
            listeners.inUse().forEach((name, protocol) -> {
                String own = ListenerKey.prefix(name) + CLIENT_AUTH;
                if (protocol.encrypted() && !keys.has(own)) {
                    keys.warnings()
                            .add("listener " + name
                                    + " asks clients for a login, but for no certificate: with SASL_SSL, only "
                                    + own + "=required does that");
                }
            });
        }
    }
}
