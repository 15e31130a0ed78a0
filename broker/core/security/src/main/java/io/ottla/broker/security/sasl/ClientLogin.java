package io.ottla.broker.security.sasl;

import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.controller.image.SecurityImage;
import java.util.random.RandomGenerator;

/** This node's way to log in to other nodes. Thread-safe. */
public interface ClientLogin {
    SaslMechanism mechanism();

    /** Tells if logins can succeed. Logins with SCRAM fail if this node's user is not among {@code users}. */
    default boolean isKnownTo(SecurityImage users) {
        return true;
    }

    /** Returns the login for connections to {@code host}. A Kerberos ticket, for example, is for one host only. */
    default ClientLogin at(String host) {
        return this;
    }

    /** Gets a token or ticket if this login needs one. May block, and is called before each connection. */
    default void prepare() throws LoginException {}

    /** Begins a login. */
    SaslClient client(RandomGenerator random) throws LoginException;

    /** Stops renewing the token, if there is one. The next {@link #prepare} starts the renewals again. */
    default void stop() {}
}
