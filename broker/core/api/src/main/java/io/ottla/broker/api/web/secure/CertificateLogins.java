package io.ottla.broker.api.web.secure;

import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The logins of an {@code SSL} listener, by its present settings. A connection or a resumed TLS session may be much
 * older than its request, so the handshake's verdict on a certificate is not enough.
 */
public record CertificateLogins(TlsEndpoint listener) implements ListenerLogins {
    @Override
    public boolean takesPasswords() {
        return false;
    }

    @Override
    public boolean takesTokens() {
        return false;
    }

    @Override
    public boolean takesCertificates() {
        return true;
    }

    @Override
    public boolean admitsAnonymous() {
        return listener.clientAuth() != TlsSettings.ClientAuth.REQUIRED;
    }

    @Override
    public Visitor check(Proof proof, InetSocketAddress from) throws RefusedLoginException {
        if (!(proof instanceof Proof.Certificate certificate) || !(certificate.isShown() || admitsAnonymous())) {
            throw new RefusedLoginException("Authentication failed: this port takes only " + wanted());
        }
        if (!certificate.isShown()) {
            return Visitor.anonymous();
        }
        try {
            listener.checkTrusted(certificate.session());
        } catch (CertificateException | SSLPeerUnverifiedException e) {
            throw new RefusedLoginException(
                    "Authentication failed: the certificate is not accepted: it has expired, or is no longer trusted");
        }
        Session session = listener.sessionOf(certificate.session())
                .orElseThrow(() -> new RefusedLoginException(
                        "Authentication failed: no rule of ssl.principal.mapping.rules fits the certificate"));
        return Visitor.certified(session, certificate.session());
    }
}
