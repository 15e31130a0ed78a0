package io.ottla.broker.observe.registry;

import io.ottla.broker.dispatch.Authorizer;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.observe.web.Sites;
import io.ottla.broker.observe.web.secure.PasswordLogins;
import io.ottla.broker.observe.web.secure.Users;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.schemas.Requester;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.schemas.decide.Reason;
import io.ottla.schemas.decide.Refusal;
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
    private final Optional<Users<Session>> users;
    private final Authorizer authorizer;
    private final LongSupplier clockMs;

    /**
     * @param home the listener at which passwords are tried
     * @param logins empty if it has none
     */
    public Gate(
            String listener,
            ClusterClient.Home home,
            Optional<PasswordLogins> logins,
            Authorizer authorizer,
            LongSupplier clockMs) {
        this.listener = listener;
        this.users = logins.map(known -> new Users<>(known, new Sessions(home), clockMs, USERS_MAX));
        this.authorizer = authorizer;
        this.clockMs = clockMs;
    }

    private record Sessions(ClusterClient.Home home) implements Users.Broker<Session> {
        @Override
        public void check(ClientLogin login) throws IOException {
            BrokerConnection.toHome(home.as(login), ClusterClient.ANSWER_TIMEOUT_MS)
                    .close();
        }

        @Override
        public Session create(ClientLogin login) {
            return ((PasswordLogin) login).session();
        }

        @Override
        public boolean isRefused(Session user) {
            return false;
        }
    }

    /** The caller ends the connection's attachments after the request. */
    ConnectionInfo connectionOf(HttpExchange exchange) {
        var connection = new ConnectionInfo(-1, listener, exchange.localAddress(), exchange.remoteAddress());
        exchange.tlsSession().ifPresent(session -> connection.attachments().get(SSLSession.class, () -> session));
        return connection;
    }

    Requester admit(HttpExchange exchange, ConnectionInfo connection) {
        Session session = sessionOf(exchange.header("Authorization"));
        // The audit log and plug-ins need an API.
        ApiKey api = Sites.isChange(exchange.method()) ? ApiKey.PRODUCE : ApiKey.METADATA;
        return UserRights.requester(authorizer, session, connection, api, clockMs.getAsLong());
    }

    private Session sessionOf(String authorization) {
        if (users.isEmpty()) {
            return Session.ANONYMOUS;
        }
        try {
            return users.get()
                    .find(authorization)
                    .orElseThrow(() -> new Refusal(
                            Reason.NOT_LOGGED_IN,
                            "Unauthorized. Log in with the name and password of a user of the brokers."));
        } catch (IOException | Users.TooManyUsersException unchecked) {
            throw new Refusal(Reason.BUSY, "The broker cannot check the password at the moment. Try again.");
        }
    }
}
