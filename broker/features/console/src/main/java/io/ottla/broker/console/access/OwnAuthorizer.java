package io.ottla.broker.console.access;

import io.ottla.broker.console.history.HistoryPages;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.metrics.RequestErrors;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.UndecidedException;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.KnownRights;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The authorizer of the console's own node. It tells a page what to offer, and logs no refusal. The brokers still decide
 * each request.
 *
 * @param listener the name of the listener that the console uses
 * @param policy empty without an authorizer, and if that is a plug-in
 * @param plainUsers the names that this listener knows for PLAIN
 */
public record OwnAuthorizer(
        Authorizer authorizer, String listener, Optional<AccessPolicy> policy, Set<String> plainUsers) {
    private static final int NAMES_MAX = 200;

    /** The rights of the console's user: on the cluster, on any topic, and on the topics and groups in the query. */
    public JsonObject rightsOf(ClusterClient.Home home, Query query, long nowMs) throws Refusal {
        if (query.texts("topic").size() + query.texts("group").size() > NAMES_MAX) {
            throw Refusal.wrong("ask for at most " + NAMES_MAX + " topics and groups");
        }
        return decide(home, nowMs, access -> describe(access, query))
                .put("user", home.visitor().map(Visitor::name).orElse(null));
    }

    /** Answers a question about the rights of the console's user. Waits for a plug-in. */
    private <T> T decide(ClusterClient.Home home, long nowMs, Function<Access, T> question) throws Refusal {
        ConnectionInfo connection = home.connectionAt(listener);
        try {
            Access access = accessOf(home.session(), connection, nowMs);
            CompletableFuture<T> rights = new CompletableFuture<>();
            access.run(() -> rights.complete(question.apply(access)), rights::completeExceptionally);
            return rights.join();
        } catch (UndecidedException | CompletionException failed) {
            throw Refusal.unavailable("a plug-in has not decided on your rights; the broker's log says why");
        } finally {
            connection.attachments().closed();
        }
    }

    /** The rights of the console's user, for the history. */
    public HistoryPages.Rights of(ClusterClient.Home home, LongSupplier clockMs) {
        return new HistoryPages.Rights() {
            @Override
            public <T> T decide(Function<Access, T> question) throws Refusal {
                return OwnAuthorizer.this.decide(home, clockMs.getAsLong(), question);
            }
        };
    }

    /** The rights of the console's user, for its polls. If a plug-in does not decide, the brokers are asked. */
    public KnownRights knownRights(ClusterClient.Home home, LongSupplier clockMs) {
        return (operation, kind, names) -> {
            try {
                return decide(
                        home,
                        clockMs.getAsLong(),
                        access -> names.stream()
                                .filter(name -> !access.sees(operation, kind, name))
                                .collect(Collectors.toSet()));
            } catch (Refusal undecided) {
                return Set.of();
            }
        };
    }

    private Access accessOf(Session session, ConnectionInfo connection, long nowMs) {
        ApiKey api = ApiKey.METADATA;
        Access access = authorizer.accessOf(session.principal(), connection, api);
        if (!authorizer.waitsFor(connection)) {
            return access;
        }
        var context = new RequestContext(
                connection,
                session.principal(),
                (short) api.versions().highest(),
                0,
                RequestErrors.CONSOLE_CLIENT_ID,
                0,
                nowMs,
                access);
        return authorizer.admit(context, session, api).access();
    }

    private static JsonObject describe(Access access, Query query) {
        List<Scope> scopes = new ArrayList<>(List.of(Scope.allOf(ResourceKind.CLUSTER)));
        query.texts("topic").forEach(name -> scopes.add(new Scope(ResourceKind.TOPIC, name, false)));
        query.texts("group").forEach(name -> scopes.add(new Scope(ResourceKind.GROUP, name, false)));
        List<String> onAnyTopic = Stream.of(Operation.READ, Operation.WRITE, Operation.CREATE)
                .filter(operation -> access.mayWithAny(operation, ResourceKind.TOPIC))
                .map(Operation::name)
                .toList();
        return new JsonObject()
                .put("unlimited", access.isUnlimited())
                .putTexts("onAnyTopic", onAnyTopic)
                .put("rights", scopes, scope -> scope.toJson().putTexts("allowed", allowed(access, scope)));
    }

    private static List<String> allowed(Access access, Scope scope) {
        return scope.operations().stream()
                .filter(operation -> access.sees(operation, scope.kind(), scope.name()))
                .map(Operation::name)
                .toList();
    }
}
