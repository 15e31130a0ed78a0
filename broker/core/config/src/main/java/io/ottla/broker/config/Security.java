package io.ottla.broker.config;

import io.ottla.broker.security.sasl.SaslSettings;
import java.util.Optional;

/** How a listener protects its connections and learns the names of its clients. Immutable. */
public sealed interface Security {
    Security PLAIN = new Plain();

    SecurityProtocol protocol();

    /** Neither encryption nor names: each client is anonymous. */
    record Plain() implements Security {
        @Override
        public SecurityProtocol protocol() {
            return SecurityProtocol.PLAINTEXT;
        }
    }

    /** TLS. A client's name comes from its certificate, if it has one. */
    record Tls() implements Security {
        @Override
        public SecurityProtocol protocol() {
            return SecurityProtocol.SSL;
        }
    }

    /**
     * SASL. A client's name comes from its login.
     *
     * @param tls the encryption beneath; empty for SASL_PLAINTEXT
     * @param logins the mechanisms and their users
     * @param disconnects whether a connection ends when its password of SCRAM is deleted or replaced
     */
    record Sasl(Optional<Tls> tls, SaslSettings logins, boolean disconnects) implements Security {
        @Override
        public SecurityProtocol protocol() {
            return tls.isPresent() ? SecurityProtocol.SASL_SSL : SecurityProtocol.SASL_PLAINTEXT;
        }
    }
}
