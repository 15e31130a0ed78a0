package io.ottla.broker.security.oauth;

import java.net.URI;
import java.util.Optional;

/**
 * Tells where this node gets the OAUTHBEARER tokens for its logins to other nodes.
 *
 * @param key the setting that has the address
 * @param address the issuer's token endpoint, or a file with a token
 * @param client the node's account at the issuer; empty for a file
 * @param connectMs the time limit for connecting to the issuer
 * @param readMs the time limit for each wait for the next bytes of the issuer's answer. The whole request, from
 *     connecting to the end of the answer, may take {@code connectMs + readMs}
 */
public record OwnTokenSettings(
        String key, URI address, IssuerTls tls, Optional<Client> client, int connectMs, int readMs, TokenTimes times) {

    /** Leaves out the secrets of the address. */
    @Override
    public String toString() {
        return "OwnTokenSettings[" + AddressText.withoutSecrets(address) + ", " + client + "]";
    }

    /**
     * An account at the issuer.
     *
     * @param key the setting that has the secret
     * @param scope the rights to ask for; empty for the issuer's default
     * @param isEncoded whether id and secret are form-encoded. RFC 6749 demands it, but some issuers do not decode
     */
    public record Client(String key, String id, String secret, String scope, boolean isEncoded) {
        /** The setting for {@link #isEncoded}. Kafka's brokers read it, but only its clients define it. */
        public static final String ENCODE_KEY = "sasl.oauthbearer.header.urlencode";

        /** Leaves out the secret. */
        @Override
        public String toString() {
            return id;
        }
    }
}
