package io.ottla.broker.api.web.secure;

import io.ottla.broker.security.jaas.Credentials;
import java.security.cert.CertificateEncodingException;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** What an HTTP request shows to prove who has sent it. Nothing in it has been checked. No {@code toString} has a secret. */
public sealed interface Proof {
    /** Reads the header {@code Authorization}, which may be null. Returns empty unless it has a password or a token. */
    static Optional<Proof> inHeader(String authorization) {
        String bearer = "Bearer ";
        if (authorization != null && authorization.regionMatches(true, 0, bearer, 0, bearer.length())) {
            return Optional.of(
                    new Token(authorization.substring(bearer.length()).strip()));
        }
        return BasicCredentials.read(authorization).map(Password::new);
    }

    /** A text that no other proof has. It is as secret as the proof. */
    String secret();

    record Password(Credentials credentials) implements Proof {
        @Override
        public String secret() {
            return "password " + credentials.user().length() + " " + credentials.user() + credentials.password();
        }
    }

    /** A bearer token (RFC 6750). */
    record Token(String token) implements Proof {
        @Override
        public String secret() {
            return "token " + token;
        }

        @Override
        public String toString() {
            return "Token";
        }
    }

    /** The TLS session of the request. Its handshake has verified the client's certificate, if the client has one. */
    record Certificate(SSLSession session) implements Proof {
        boolean isShown() {
            return !encoded().isEmpty();
        }

        @Override
        public String secret() {
            return "certificate " + encoded();
        }

        private String encoded() {
            try {
                return Base64.getEncoder().encodeToString(session.getPeerCertificates()[0].getEncoded());
            } catch (SSLPeerUnverifiedException withoutCertificate) {
                return "";
            } catch (CertificateEncodingException e) {
                throw new IllegalStateException("the handshake has accepted a certificate that cannot be encoded", e);
            }
        }
    }
}
