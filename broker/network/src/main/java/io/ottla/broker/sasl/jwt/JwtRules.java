package io.ottla.broker.sasl.jwt;

import java.util.List;
import java.util.Optional;

/**
 * The rules for the claims of a token, under the name that the second pre-release gave them.
 *
 * @deprecated use {@link io.ottla.broker.security.oauth.JwtRules}
 */
@Deprecated
public record JwtRules(Optional<String> issuer, List<String> audiences, String userClaim, int skewSeconds) {
    io.ottla.broker.security.oauth.JwtRules current() {
        return new io.ottla.broker.security.oauth.JwtRules(issuer, audiences, userClaim, skewSeconds);
    }
}
