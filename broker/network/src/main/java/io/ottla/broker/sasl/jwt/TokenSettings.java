package io.ottla.broker.sasl.jwt;

import io.ottla.broker.security.oauth.IssuerTls;
import java.net.URI;
import java.util.Optional;

/**
 * The settings of OAUTHBEARER, under the name that the second pre-release gave them.
 *
 * @deprecated use {@link io.ottla.broker.security.oauth.TokenSettings}
 */
@Deprecated
public record TokenSettings(Optional<URI> keys, JwtRules rules, long refreshMs, long pauseMs) {
    public io.ottla.broker.security.oauth.TokenSettings current() {
        return new io.ottla.broker.security.oauth.TokenSettings(
                keys, IssuerTls.OF_JAVA, rules.current(), refreshMs, pauseMs);
    }

    /** Leaves out a password in the address. */
    @Override
    public String toString() {
        return current().toString();
    }
}
