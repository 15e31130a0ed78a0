package io.ottla.broker.config;

import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.controller.configdef.ConfigValues;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Warns about known keys that do not do what they seem to do, because of other keys or of the way they are written.
 * {@link KeysWithoutEffect} has the keys that never have an effect.
 */
record IdleKeys(NodeKeys keys, ConfigValues values, ListenerReader listeners) {
    private static final String AUTO_JOIN = "controller.quorum.auto.join.enable";
    private static final String INTER_BROKER_LISTENER = "inter.broker.listener.name";

    /** The keys that a single listener can have, besides those for TLS and logins. */
    private static final List<String> OF_LISTENER = List.of(
            "max.connections",
            "max.connection.creation.rate",
            "connection.failed.authentication.delay.ms",
            SaslSettingsReader.SCRAM_DISCONNECT);

    /** The keys that Kafka also applies to controller listeners. Ottla's have one thread, and their own memory. */
    private static final List<String> OF_BROKER_LISTENERS = List.of(
            "num.network.threads",
            "queued.max.request.bytes",
            "max.connections",
            "max.connections.per.ip",
            "max.connections.per.ip.overrides",
            "max.connection.creation.rate");

    /** The variables of config providers, shells, Kubernetes, Windows and templates. */
    private static final String VARIABLE =
            "\\$\\{[^}]+}|\\$\\([A-Z_]\\w*\\)|\\{\\{.+}}|(?<![^\\s\"'=/:,@])(\\$[A-Z_]{2,}[A-Z_\\d]*\\b|%[A-Z_]{2,}[A-Z_\\d]*%)";

    void warn() {
        warnOfRoles();
        if (!values.list("process.roles").contains("broker")) {
            keys.warnOfIdle(
                    key -> OF_BROKER_LISTENERS.contains(key) && !Refusals.isDefault(key, keys.get(key)),
                    "this node is only a controller");
        }
        for (String key : keys.values().keySet()) {
            if (key.startsWith(ListenerKey.PREFIX) && !ProtectingKeys.has(key) && !key.contains(".sasl.")) {
                ListenerKey.parse(key).ifPresent(own -> warnOfScope(key, own));
            }
            if (hasVariable(key)) {
                keys.warnings()
                        .add(key + " is used as it is written, although it seems to have a variable. Only those of"
                                + " config.providers are replaced, such as ${env:NAME}");
            }
        }
    }

    private boolean hasVariable(String key) {
        String value = keys.get(key);
        boolean hasSign = value.contains("$") || value.contains("%") || value.contains("{{");
        // Rules name the groups of their patterns in the same way.
        return hasSign
                && UnknownKeys.isKnown(key)
                && !key.endsWith(".rules")
                && Pattern.compile(VARIABLE).matcher(value).find();
    }

    /** Kafka refuses to start with these settings. */
    private void warnOfRoles() {
        List<String> roles = values.list("process.roles");
        if (!roles.contains("controller") && values.booleanValue(AUTO_JOIN)) {
            keys.warnOfIdle(AUTO_JOIN::equals, "this node is no controller");
        }
        boolean namesControllerListener = values.optionalText(INTER_BROKER_LISTENER)
                .filter(name -> listeners.isOfControllers(ListenerReader.normalised(name)))
                .isPresent();
        if (!roles.contains("broker") && namesControllerListener) {
            keys.warnOfIdle(
                    INTER_BROKER_LISTENER::equals,
                    "this node is no broker. A broker may not name a controller listener there");
        }
    }

    private void warnOfScope(String key, ListenerKey own) {
        if (!OF_LISTENER.contains(own.general())) {
            keys.warnOfIdle(key::equals, "a single listener cannot have this key; write " + own.general());
        } else if (own.speltFor(listeners.names()).isEmpty()) {
            keys.warnOfIdle(key::equals, "there is no listener " + own.scope());
        }
    }
}
