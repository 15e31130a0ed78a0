package io.ottla.broker.schemas.http;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.UndecidedException;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.schemas.Requester;
import io.ottla.broker.security.audit.Actor;
import io.ottla.controller.access.ResourceKind;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.rest.Rights;
import io.ottla.wire.api.ApiKey;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** The rights that the broker's authorizer gives to one request. They may wait for a plug-in. */
public final class UserRights implements Rights {
    private static final String CLIENT_ID = "schema-registry";

    private final Access access;

    private UserRights(Access access) {
        this.access = access;
    }

    /** Waits for a principal builder. This and each later question throw a {@link Refusal} if a plug-in fails. */
    public static Rights of(Authorizer authorizer, Session session, ConnectionInfo connection, ApiKey api, long nowMs) {
        return requester(authorizer, session, connection, api, nowMs).rights();
    }

    /** Like {@link #of}, with the user's name as the authorizer sees it. */
    public static Requester requester(
            Authorizer authorizer, Session session, ConnectionInfo connection, ApiKey api, long nowMs) {
        var principal = session.principal();
        Access access = authorizer.accessOf(session.principal(), connection, api);
        if (authorizer.waitsFor(connection)) {
            var context = new RequestContext(
                    connection, session.principal(), (short) api.versions().highest(), 0, CLIENT_ID, 0, nowMs, access);
            try {
                RequestContext admitted = authorizer.admit(context, session, api);
                access = admitted.access();
                principal = admitted.principal();
            } catch (UndecidedException failed) {
                throw undecided();
            }
        }
        var actor =
                new Actor(principal.toString(), connection.remote().getAddress().getHostAddress(), CLIENT_ID);
        return new Requester(actor, access.isUnlimited() ? Rights.ALL : new UserRights(access));
    }

    private static Refusal undecided() {
        return new Refusal(Reason.BUSY, "A plug-in has not decided on the user's rights. The broker's log says why.");
    }

    /** A list asks about each subject, so a refusal to describe is not logged. */
    @Override
    public boolean onTopic(Operation operation, String topic) {
        var asked = io.ottla.controller.access.Operation.valueOf(operation.name());
        return ask(() -> operation == Operation.DESCRIBE
                ? access.sees(asked, ResourceKind.TOPIC, topic)
                : access.may(asked, ResourceKind.TOPIC, topic));
    }

    @Override
    public boolean mayAlterCluster() {
        return ask(() -> access.may(io.ottla.controller.access.Operation.ALTER_CONFIGS));
    }

    private boolean ask(Supplier<Boolean> question) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        access.run(() -> answer.complete(question.get()), answer::completeExceptionally);
        try {
            return answer.join();
        } catch (CompletionException failed) {
            throw undecided();
        }
    }
}
