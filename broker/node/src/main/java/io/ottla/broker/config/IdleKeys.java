package io.ottla.broker.config;

import io.ottla.broker.console.action.Writes;
import io.ottla.broker.console.oidc.OidcSettings;
import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.controller.configdef.ConfigValues;
import java.util.List;
import java.util.function.Predicate;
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
        warnOfStore();
        warnOfRoles();
        if (!keys.has(OttlaKeys.CONSOLE_LISTENER)) {
            warn(Writes.KEY::equals, OttlaKeys.CONSOLE_LISTENER + " is not set");
            warn(OttlaKeys.CONSOLE_LOGINS_LISTENER::equals, OttlaKeys.CONSOLE_LISTENER + " is not set");
        }
        if (!keys.has(OttlaKeys.SCHEMAS_LISTENER)) {
            warn(OttlaKeys.SCHEMAS_LOGINS_LISTENER::equals, OttlaKeys.SCHEMAS_LISTENER + " is not set");
        }
        String neededForSignOn =
                keys.has(OttlaKeys.CONSOLE_LISTENER) ? OidcSettings.CLIENT_ID : OttlaKeys.CONSOLE_LISTENER;
        if (!keys.has(neededForSignOn)) {
            warn(key -> key.startsWith(OidcSettings.PREFIX), neededForSignOn + " is not set");
        }
        if (!values.list("process.roles").contains("broker")) {
            warn(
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
            warn(AUTO_JOIN::equals, "this node is no controller");
        }
        boolean namesControllerListener = values.optionalText(INTER_BROKER_LISTENER)
                .filter(name -> listeners.isOfControllers(ListenerReader.normalised(name)))
                .isPresent();
        if (!roles.contains("broker") && namesControllerListener) {
            warn(
                    INTER_BROKER_LISTENER::equals,
                    "this node is no broker. A broker may not name a controller listener there");
        }
    }

    private void warnOfStore() {
        if (!values.booleanValue(TierKeys.ENABLE)) {
            if (!keys.has(TierKeys.ENABLE)) {
                warn(
                        TierKeys.NAMES::contains,
                        "tiered storage is off; it needs a store, and " + TierKeys.ENABLE + "=true");
            }
        } else if (keys.has(TierKeys.ROOT) && new TierReader(keys.values()).isFolder()) {
            warn(
                    key -> key.startsWith(TierKeys.STORAGE + "s3.") || key.startsWith(TierKeys.STORAGE + "aws."),
                    "the store is a folder");
        } else if (keys.has(TierKeys.BUCKET)) {
            warn(TierKeys.ROOT::equals, "the store is a bucket");
            warnOfLogin();
        }
    }

    private void warnOfLogin() {
        if (keys.has(TierKeys.ACCESS_KEY)) {
            warn(TierKeys.PROVIDER::equals, TierKeys.ACCESS_KEY + " is set");
        } else if (keys.has(TierKeys.SESSION_TOKEN)) {
            keys.warnings()
                    .add(TierKeys.SESSION_TOKEN + " is ignored without " + TierKeys.ACCESS_KEY + " and "
                            + TierKeys.SECRET_KEY);
        }
        for (String key : TierKeys.LOGIN) {
            if (keys.has(key) && !SettingValue.cleaned(keys.get(key)).equals(keys.get(key))) {
                keys.warnings()
                        .add(key + " is taken literally, with the quotes around it or the separator at its end;"
                                + " remove them unless they are part of it");
            }
        }
    }

    private void warnOfScope(String key, ListenerKey own) {
        if (!OF_LISTENER.contains(own.general())) {
            warn(key::equals, "a single listener cannot have this key; write " + own.general());
        } else if (own.speltFor(listeners.names()).isEmpty()) {
            warn(key::equals, "there is no listener " + own.scope());
        }
    }

    private void warn(Predicate<String> isIdle, String why) {
        List<String> idle = keys.values().keySet().stream()
                .filter(key -> isIdle.test(key) && keys.has(key) && UnknownKeys.isKnown(key))
                .toList();
        if (!idle.isEmpty()) {
            keys.warnings()
                    .add(String.join(", ", idle) + (idle.size() == 1 ? " has" : " have") + " no effect, since " + why);
        }
    }
}
