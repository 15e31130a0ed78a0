package io.ottla.broker.security.sasl;

import java.util.List;
import java.util.stream.Stream;

/** Refuses keys that say who may log in, but would have no effect. If they were ignored, the wrong users could get in. */
final class LoginRefusals {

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
    static void check(String prefix, LoginClasses classes) {
        classes.given().forEach((key, value) -> {
            boolean isOfOther = key.startsWith("listener.name.") && !key.startsWith(prefix);
            if (!isOfOther && !value.isBlank()) {
                checkClass(prefix, key, classes);
                checkPrefix(prefix, key);
            }
        });
    }

    private static void checkClass(String prefix, String key, LoginClasses classes) {
        for (String name : LoginClasses.OF_MECHANISM) {
            if (key.endsWith(name)
                    && classes.isForeign(key)
                    && Stream.of(SaslMechanism.values())
                            .noneMatch(each -> classes.of(each).contains(key))) {
                throw new WrongKeyException(
                        key,
                        key + " names " + classes.given().get(key) + ", which would never be asked: write " + prefix
                                + "MECHANISM." + name + ", with plain, scram-sha-256, scram-sha-512 or oauthbearer");
            }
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
