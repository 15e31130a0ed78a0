package io.ottla.broker.observe.web.secure;

import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import java.net.InetSocketAddress;

/** The logins of an {@code SSL} listener. A client without a certificate is anonymous, if the handshake has let it in. */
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
    public Visitor check(Proof proof, InetSocketAddress from) throws RefusedLoginException {
        if (!(proof instanceof Proof.Certificate certificate)) {
            throw new RefusedLoginException("Authentication failed: this port takes only " + wanted());
        }
        if (!certificate.isShown()) {
            return Visitor.anonymous();
        }
        Session session = listener.sessionOf(certificate.session())
                .orElseThrow(() -> new RefusedLoginException(
                        "Authentication failed: no rule of ssl.principal.mapping.rules fits the certificate"));
        return Visitor.certified(session, certificate.session());
    }
}
