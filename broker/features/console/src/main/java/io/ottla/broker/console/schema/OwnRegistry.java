package io.ottla.broker.console.schema;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.schemas.Requester;
import io.ottla.broker.schemas.Schemas;
import io.ottla.broker.schemas.http.UserRights;
import io.ottla.registry.rest.Outcome;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import io.ottla.registry.rest.Rights;
import io.ottla.wire.api.ApiKey;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The registry of the console's own node. Any thread that may wait can use it. */
public final class OwnRegistry {
    private static final long PATIENCE_S = 30;

    /**
     * The registry's API, without its HTTP.
     *
     * @param rehearsal decides a request, and writes nothing
     */
    public record Routes(
            BiFunction<Request, Requester, CompletableFuture<Response>> answer,
            BiFunction<Request, Rights, CompletableFuture<Outcome>> rehearsal) {}

    private final Schemas schemas;
    private final Routes routes;
    private final Authorizer authorizer;
    private final String listener;
    private final LongSupplier clockMs;
    private final Semaphore decoding = new Semaphore(1, true);

    /** @param listener the name of the listener that the console uses */
    public OwnRegistry(Schemas schemas, Routes routes, Authorizer authorizer, String listener, LongSupplier clockMs) {
        this.schemas = schemas;
        this.routes = routes;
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
        ConnectionInfo connection = home.connectionAt(listener);
        try {
            return page.seenBy(new SchemaSight(schemas, new Describable(home.session(), connection), decoding));
        } finally {
            connection.attachments().closed();
        }
    }

    /** Answers a request of the registry's API, with the rights of the console's user. */
    public Response answer(ClusterClient.Home home, Request request) throws IOException {
        return asUser(home, user -> routes.answer().apply(request, user));
    }

    /** Tells what {@link #answer} would do, and changes nothing. */
    public Outcome rehearse(ClusterClient.Home home, Request request) throws IOException {
        return asUser(home, user -> routes.rehearsal().apply(request, user.rights()));
    }

    private <T> T asUser(ClusterClient.Home home, Function<Requester, CompletableFuture<T>> call) throws IOException {
        ConnectionInfo connection = home.connectionAt(listener);
        try {
            return call.apply(UserRights.requester(
                            authorizer, home.session(), connection, ApiKey.PRODUCE, clockMs.getAsLong()))
                    .get(PATIENCE_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException late) {
            throw new IOException("the registry has not responded in time", late);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException("the broker stops", stopping);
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
