package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import io.ottla.wire.api.ApiKey;

/** Finds the rights of clients. Called by all I/O loops. */
@FunctionalInterface
public interface Authorizer {
    /** Lets every client do everything. */
    Authorizer NONE = (principal, connection, api) -> Access.UNLIMITED;

    /** @param api the API of the request that needs the rights, for the audit log */
    Access accessOf(Principal principal, ConnectionInfo connection, ApiKey api);

    /** True if a plug-in names this connection's client or decides on its rights. Requests then need {@link #admit}. */
    default boolean waitsFor(ConnectionInfo connection) {
        return false;
    }

    /** True if a request may wait for a plug-in after its handler has returned. The next one must not overtake it. */
    default boolean waitsLater(ApiKey api) {
        return false;
    }

    /**
     * Returns the context with the principal and the rights that plug-ins give to the request. Waits for them.
     *
     * @throws UndecidedException if the principal builder fails
     */
    default RequestContext admit(RequestContext context, Session session, ApiKey api) {
        return context;
    }

    /**
     * Returns the principal and the rights of a request to an HTTP port, as if it had come by Kafka's protocol. Waits for
     * plug-ins.
     *
     * @throws UndecidedException if the principal builder fails
     */
    default RequestContext contextOf(
            Session session, ConnectionInfo connection, ApiKey api, String clientId, long nowMs) {
        Access access = accessOf(session.principal(), connection, api);
        var context = new RequestContext(
                connection, session.principal(), (short) api.versions().highest(), 0, clientId, 0, nowMs, access);
        return waitsFor(connection) ? admit(context, session, api) : context;
    }
}
