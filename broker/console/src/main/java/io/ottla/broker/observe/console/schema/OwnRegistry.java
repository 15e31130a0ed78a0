package io.ottla.broker.observe.console.schema;

import io.ottla.broker.dispatch.Authorizer;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.observe.registry.UserRights;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.schemas.Schemas;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.schemas.rest.Rights;
import io.ottla.wire.api.ApiKey;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The registry of the console's own node. Any thread that may wait can use it. */
public final class OwnRegistry {
    private final Schemas schemas;
    private final Authorizer authorizer;
    private final String listener;
    private final LongSupplier clockMs;
    private final Semaphore decoding = new Semaphore(1, true);

    /** @param listener the name of the listener that the console uses */
    public OwnRegistry(Schemas schemas, Authorizer authorizer, String listener, LongSupplier clockMs) {
        this.schemas = schemas;
        this.authorizer = authorizer;
        this.listener = listener;
        this.clockMs = clockMs;
    }

    /** Renders one answer. */
    @FunctionalInterface
    public interface Page {
        byte[] seenBy(SchemaSight sight) throws Exception;
    }

    /** Renders a page with the rights of the console's user. Like the brokers, it sees the user at its own address. */
    public byte[] render(ClusterClient.Home home, Page page) throws Exception {
        Session session =
                home.login().map(login -> ((PasswordLogin) login).session()).orElse(Session.ANONYMOUS);
        ConnectionInfo connection = new ConnectionInfo(-1, listener, home.address(), home.address());
        try {
            return page.seenBy(new SchemaSight(schemas, new Describable(session, connection), decoding));
        } finally {
            connection.attachments().closed();
        }
    }

    /** Asks for the rights at the first question, since a plug-in may be slow and most pages have none. */
    private final class Describable implements Predicate<String> {
        private final Session session;
        private final ConnectionInfo connection;
        private Rights rights;

        Describable(Session session, ConnectionInfo connection) {
            this.session = session;
            this.connection = connection;
        }

        @Override
        public boolean test(String topic) {
            if (rights == null) {
                rights = UserRights.of(authorizer, session, connection, ApiKey.METADATA, clockMs.getAsLong());
            }
            return rights.onTopic(Rights.Operation.DESCRIBE, topic);
        }
    }
}
