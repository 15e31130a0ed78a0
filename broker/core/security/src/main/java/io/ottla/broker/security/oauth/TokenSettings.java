package io.ottla.broker.security.oauth;

import java.net.URI;
import java.util.Optional;

/**
 * The settings of a listener that accepts JSON Web Tokens.
 *
 * @param keys the address of the issuer's public keys; empty to accept tokens without a signature
 * @param refreshMs the time after which the keys are fetched again
 * @param pauseMs the shortest time between two fetches. Without this limit, each token with an unknown key would cause
 *     a fetch
 */
public record TokenSettings(Optional<URI> keys, IssuerTls tls, JwtRules rules, long refreshMs, long pauseMs) {

    /** Leaves out the secrets of the address. */
    @Override
    public String toString() {
        return "TokenSettings[" + keys.map(AddressText::withoutSecrets).orElse("unsigned") + "]";
    }
}
