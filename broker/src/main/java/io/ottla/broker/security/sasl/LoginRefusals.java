package io.ottla.broker.security.sasl;

import java.util.List;
import java.util.Map;

/** Refuses keys that say who may log in, but would have no effect. If they were ignored, the wrong users could get in. */
final class LoginRefusals {
    private static final String SERVER_HANDLER = "sasl.server.callback.handler.class";
    private static final String LOGIN_HANDLER = "sasl.login.callback.handler.class";

    /** The classes that Kafka uses if none is named. */
    private static final List<String> DEFAULTS = List.of(
            "org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler",
            "org.apache.kafka.common.security.scram.internals.ScramServerCallbackHandler",
            "org.apache.kafka.common.security.authenticator.SaslServerCallbackHandler",
            "org.apache.kafka.common.security.authenticator.DefaultLogin",
            "org.apache.kafka.common.security.kerberos.KerberosLogin",
            "org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin");

    /** In Kafka, these keys name classes to load. */
    private static final List<String> CLASSES = List.of(SERVER_HANDLER, LOGIN_HANDLER, "sasl.login.class");

    /** The keys that say who gets in, by which name, and for how long. */
    private static final List<String> RULES = List.of(
            "sasl.enabled.mechanisms",
            "sasl.kerberos.principal.to.local.rules",
            "sasl.oauthbearer.jwks.endpoint.url",
            "sasl.oauthbearer.jwt.validator.class",
            "sasl.oauthbearer.expected.issuer",
            "sasl.oauthbearer.expected.audience",
            "sasl.oauthbearer.sub.claim.name",
            "sasl.oauthbearer.clock.skew.seconds",
            SaslSettingsReader.MAX_SESSION);

    private LoginRefusals() {}

    /** @param prefix how the listener's own keys begin */
    static void check(String prefix, Map<String, String> given) {
        given.forEach((key, value) -> {
            boolean isOfOther = key.startsWith("listener.name.") && !key.startsWith(prefix);
            if (!isOfOther && !value.isBlank()) {
                checkClass(prefix, key, value.strip());
                checkPrefix(prefix, key);
            }
        });
    }

    /** Allows only those of Kafka's classes whose work Ottla does itself. */
    private static void checkClass(String prefix, String key, String value) {
        boolean isKnown = (key.equals(prefix + "oauthbearer." + SERVER_HANDLER) && OauthSettingsReader.isKnown(value))
                || DEFAULTS.contains(value)
                || (key.endsWith(LOGIN_HANDLER) && OwnOauthSettingsReader.isKnown(value));
        if (!isKnown && CLASSES.stream().anyMatch(key::endsWith)) {
            throw WrongKeyException.of(key, value, "nothing, since callback handlers cannot be loaded");
        }
    }

    private static void checkPrefix(String prefix, String key) {
        for (String rule : RULES) {
            if (key.endsWith("." + rule) && !key.equals(prefix + rule) && isMisplaced(prefix, key, rule)) {
                throw new WrongKeyException(
                        key, key + " would have no effect with this prefix: write " + prefix + rule);
            }
        }
    }

    private static boolean isMisplaced(String prefix, String key, String rule) {
        for (SaslMechanism mechanism : SaslMechanism.values()) {
            String ofMechanism = mechanism.keyName() + "." + rule;
            if (key.equals(ofMechanism)) {
                return true;
            }
            if (key.equals(prefix + ofMechanism)) {
                return !rule.equals(SaslSettingsReader.MAX_SESSION)
                        && !rule.startsWith("sasl." + mechanism.keyName() + ".");
            }
        }
        // Keys with other beginnings, such as confluent., belong to other software.
        return key.startsWith(prefix);
    }
}
