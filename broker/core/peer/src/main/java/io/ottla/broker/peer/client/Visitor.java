package io.ottla.broker.peer.client;

import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.security.sasl.ClientLogin;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * The user of an HTTP port, with what the console needs to ask the brokers as this user. A password or a token is sent to
 * each broker. A certificate is {@linkplain HandoverField handed over}, since only the user has its key. Thread-safe.
 */
public final class Visitor {
    /** The time of expiry of a login without a token. */
    public static final long NEVER = Long.MAX_VALUE;

    private volatile Known known;

    private record Known(
            Session session,
            long expiresMs,
            Optional<ClientLogin> login,
            Optional<SSLSession> certificate,
            boolean needsNodeCertificate) {}

    private Visitor(Known known) {
        this.known = known;
    }

    /**
     * A user with a password or a token.
     *
     * @param needsNodeCertificate whether the listener demands a certificate besides the login
     */
    public static Visitor loggedIn(Session session, long expiresMs, ClientLogin login, boolean needsNodeCertificate) {
        return new Visitor(new Known(session, expiresMs, Optional.of(login), Optional.empty(), needsNodeCertificate));
    }

    /** A user who has shown a certificate in this TLS session. */
    public static Visitor certified(Session session, SSLSession certificate) {
        return new Visitor(new Known(session, NEVER, Optional.empty(), Optional.of(certificate), true));
    }

    /** A user without a certificate, at a listener that only requests one. */
    public static Visitor anonymous() {
        return new Visitor(new Known(Session.ANONYMOUS, NEVER, Optional.empty(), Optional.empty(), false));
    }

    public Session session() {
        return known.session();
    }

    /** The user as the listener's own rules name it. A principal builder may give another name. */
    public Principal principal() {
        return session().principal();
    }

    public String name() {
        return principal().name();
    }

    /** The time of day at which the login ends, or {@link #NEVER}. */
    public long expiresMs() {
        return known.expiresMs();
    }

    /** Empty unless the user has a password or a token. */
    public Optional<ClientLogin> login() {
        return known.login();
    }

    /** Empty unless a certificate names the user. */
    public Optional<SSLSession> certificate() {
        return known.certificate();
    }

    /** True if the connections for this user show the certificate of this node. */
    public boolean needsNodeCertificate() {
        return known.needsNodeCertificate();
    }

    /** Lets new connections use a later login of the same user, such as a renewed token. */
    public void renew(Visitor later) {
        known = later.known;
    }

    /** Leaves out the password and the token. */
    @Override
    public String toString() {
        return principal().toString();
    }
}
