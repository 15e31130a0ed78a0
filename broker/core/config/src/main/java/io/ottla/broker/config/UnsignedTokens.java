package io.ottla.broker.config;

import io.ottla.broker.security.sasl.SaslMechanism;
import java.util.List;
import java.util.stream.Stream;

/**
 * Turns OAUTHBEARER off at a listener that has nothing to check tokens with. Kafka accepts unsigned tokens there, by
 * which any client can log in as any user. Ottla does that only on request, and serves the listener's other mechanisms
 * meanwhile. If the listener has no other mechanism, or if nodes log in by tokens, the start is refused later.
 */
record UnsignedTokens(NodeKeys keys, ListenerReader listeners) {
    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String PUBLIC_KEYS = "sasl.oauthbearer.jwks.endpoint.url";
    private static final String HANDLER = "oauthbearer.sasl.server.callback.handler.class";
    private static final String UNSIGNED = "org.apache.kafka.common.security.oauthbearer.internals.unsecured"
            + ".OAuthBearerUnsecuredValidatorCallbackHandler";

    void turnOff() {
        boolean nodesUseTokens =
                isOauth(keys.get(SecurityReader.AT_BROKERS)) || isOauth(keys.get(SecurityReader.AT_CONTROLLERS));
        if (!nodesUseTokens && !keys.hasEnding(PUBLIC_KEYS)) {
            listeners.endpoints("listeners").keySet().stream()
                    .filter(listeners::hasLogins)
                    .forEach(this::turnOff);
        }
    }

    private void turnOff(String listener) {
        String prefix = ListenerKey.prefix(listener);
        String key = keys.values().containsKey(prefix + MECHANISMS) ? prefix + MECHANISMS : MECHANISMS;
        List<String> all =
                Stream.of(keys.get(key).split(",", -1)).map(String::strip).toList();
        List<String> others = all.stream().filter(name -> !isOauth(name)).toList();
        if (!others.isEmpty() && others.size() < all.size() && !keys.has(prefix + HANDLER)) {
            keys.values().put(prefix + MECHANISMS, String.join(",", others));
            keys.warnings()
                    .add("listener " + listener + " does not offer OAUTHBEARER, since " + PUBLIC_KEYS
                            + " is not set. To let any client log in by an unsigned token, as Kafka does, set " + prefix
                            + HANDLER + "=" + UNSIGNED);
        }
    }

    private static boolean isOauth(String mechanism) {
        return mechanism.equals(SaslMechanism.OAUTHBEARER.saslName());
    }
}
