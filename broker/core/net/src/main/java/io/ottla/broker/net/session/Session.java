package io.ottla.broker.net.session;

import java.util.Optional;
import javax.security.sasl.SaslServer;

/**
 * The identity of a connection's client. Immutable. A login begins a new session. Requests that were read before the
 * login keep the old session.
 *
 * @param login the finished login, for a principal builder; empty if there was none
 */
public record Session(Principal principal, Optional<SaslServer> login) {
    /** The session of clients that have not said who they are. */
    public static final Session ANONYMOUS = new Session(Principal.ANONYMOUS);

    public Session(Principal principal) {
        this(principal, Optional.empty());
    }
}
