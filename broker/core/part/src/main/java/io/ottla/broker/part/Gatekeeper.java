package io.ottla.broker.part;

import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.security.sasl.HostedMechanism;
import io.ottla.broker.security.sasl.SaslMechanism;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** A hook for plug-ins: foreign code that takes part in the logins and rights of clients. The defaults change nothing. */
public interface Gatekeeper {
    Gatekeeper NONE = new Gatekeeper() {};

    /** Returns the same listeners, with the logins that foreign code checks. */
    default List<ListenAddress> withLogins(List<ListenAddress> listeners) {
        return listeners;
    }

    /** The mechanisms of a listener whose logins foreign code checks. */
    default Map<SaslMechanism, HostedMechanism> mechanismsOf(String listener) {
        return Map.of();
    }

    /** Returns the authorizer that a listener shall use. */
    default Authorizer around(Authorizer builtIn) {
        return builtIn;
    }

    /** Waits until the authorizer is ready. That may need the cluster's ACLs, and so the other controllers. */
    default void awaitAuthorizer() throws TimeoutException, InterruptedException {}

    /** Tells if a request may wait for foreign code. One client must then not hold up the requests of others. */
    default boolean mayBlock() {
        return false;
    }
}
