package io.ottla.broker.dispatch;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Principal;
import io.ottla.wire.api.ApiKey;

/** Finds the rights of clients. Called by all I/O loops. */
@FunctionalInterface
public interface Authorizer {
    /** Lets every client do everything. */
    Authorizer NONE = (principal, connection, api) -> Access.UNLIMITED;

    /** @param api the API of the request that needs the rights, for the audit log */
    Access accessOf(Principal principal, ConnectionInfo connection, ApiKey api);
}
