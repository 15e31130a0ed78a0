package io.ottla.broker.schemas.http;

import io.ottla.broker.api.web.Sites;
import io.ottla.broker.api.web.secure.ListenerLogins;
import io.ottla.broker.api.web.secure.Proof;
import io.ottla.broker.api.web.secure.Users;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.broker.schemas.Requester;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.wire.api.ApiKey;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSession;

/**
 * Treats a request's sender as a client of one of the broker's listeners: with its logins, and with the rights of that
 * user at that address. Without logins, the user is {@code ANONYMOUS}. Any thread may use it.
 */
public final class Gate {
    private static final int USERS_MAX = 10_000;

    private final String listener;
    private final Optional<ListenerLogins> logins;
    private final Optional<Users<Visitor>> users;
    private final Authorizer authorizer;
    private final LongSupplier clockMs;

    /** @param logins empty if the listener names no users */
    public Gate(String listener, Optional<ListenerLogins> logins, Authorizer authorizer, LongSupplier clockMs) {
        this.listener = listener;
        this.logins = logins;
        this.users = logins.map(known -> new Users<Visitor>(known, visitor -> visitor, clockMs, USERS_MAX));
        this.authorizer = authorizer;
        this.clockMs = clockMs;
    }

    /** The caller ends the connection's attachments after the request. */
    ConnectionInfo connectionOf(HttpExchange exchange) {
        var connection = new ConnectionInfo(-1, listener, exchange.localAddress(), exchange.remoteAddress());
        exchange.tlsSession().ifPresent(session -> connection.attachments().put(SSLSession.class, session));
        return connection;
    }

    Requester admit(HttpExchange exchange, ConnectionInfo connection) {
        Session session = logins.isPresent() ? sessionOf(exchange, logins.get()) : Session.ANONYMOUS;
        // The audit log and plug-ins need an API.
        ApiKey api = Sites.isChange(exchange.method()) ? ApiKey.PRODUCE : ApiKey.METADATA;
        return UserRights.requester(authorizer, session, connection, api, clockMs.getAsLong());
    }

    private Session sessionOf(HttpExchange exchange, ListenerLogins taken) {
        try {
            Proof proof = taken.proofOf(exchange)
                    .orElseThrow(() -> new RefusedLoginException("Log in with " + taken.wanted()));
            return users.orElseThrow().find(proof, exchange.remoteAddress()).session();
        } catch (RefusedLoginException refused) {
            taken.askForLogin(exchange);
            throw new Refusal(Reason.NOT_LOGGED_IN, "Unauthorized. " + refused.getMessage() + ".");
        } catch (IOException | Users.TooManyUsersException unchecked) {
            throw new Refusal(Reason.BUSY, "The broker cannot check the login at the moment. Try again.");
        }
    }
}
