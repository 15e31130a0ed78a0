package io.ottla.broker.rest.http;

import io.ottla.broker.api.web.secure.ListenerLogins;
import io.ottla.broker.api.web.secure.Proof;
import io.ottla.broker.api.web.secure.Users;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.UndecidedException;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.broker.rest.form.Problem;
import io.ottla.wire.api.ApiKey;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSession;

/**
 * Treats the sender of a request as a client of one of the broker's listeners: with its logins, and with the rights of
 * that user at the sender's address. Without logins, the user is {@code ANONYMOUS}. Any thread may use it.
 */
public final class Entrance {
    /** HTTP has no client ids. Quotas and logs have this one. */
    public static final String CLIENT_ID = "ottla-rest";

    private static final int USERS_MAX = 10_000;

    /** Differs from the id that marks the broker's own calls, so that the audit log names the user. */
    private static final long CONNECTION_ID = -2;

    private final String listener;
    private final Optional<ListenerLogins> logins;
    private final Optional<Users<Visitor>> users;
    private final Authorizer authorizer;
    private final LongSupplier clockMs;

    /** @param logins empty if the listener names no users */
    public Entrance(String listener, Optional<ListenerLogins> logins, Authorizer authorizer, LongSupplier clockMs) {
        this.listener = listener;
        this.logins = logins;
        this.users = logins.map(known -> new Users<Visitor>(known, visitor -> visitor, clockMs, USERS_MAX));
        this.authorizer = authorizer;
        this.clockMs = clockMs;
    }

    /** The caller ends the connection's attachments after the request. */
    ConnectionInfo connectionOf(HttpExchange exchange) {
        var connection = new ConnectionInfo(CONNECTION_ID, listener, exchange.localAddress(), exchange.remoteAddress());
        exchange.tlsSession().ifPresent(session -> connection.attachments().put(SSLSession.class, session));
        return connection;
    }

    /** Finds the user. A login that was accepted lately costs one hash, unless the stored password has changed. */
    RequestContext admit(HttpExchange exchange, ConnectionInfo connection) {
        try {
            Session session = logins.isPresent() ? sessionOf(exchange, logins.get()) : Session.ANONYMOUS;
            return authorizer.contextOf(session, connection, ApiKey.PRODUCE, CLIENT_ID, clockMs.getAsLong());
        } catch (RefusedLoginException refused) {
            logins.orElseThrow().askForLogin(exchange);
            throw new Problem(Problem.NOT_LOGGED_IN, refused.getMessage());
        } catch (IOException | Users.TooManyUsersException | UndecidedException unchecked) {
            throw new Problem(Problem.BUSY, "The broker cannot check the login at the moment. Try again");
        }
    }

    private Session sessionOf(HttpExchange exchange, ListenerLogins taken)
            throws IOException, Users.TooManyUsersException {
        Proof proof =
                taken.proofOf(exchange).orElseThrow(() -> new RefusedLoginException("Log in with " + taken.wanted()));
        return users.orElseThrow().find(proof, exchange.remoteAddress()).session();
    }
}
