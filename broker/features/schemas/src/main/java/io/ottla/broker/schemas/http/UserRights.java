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
        try {
            return requester(authorizer.contextOf(session, connection, api, CLIENT_ID, nowMs));
        } catch (UndecidedException failed) {
            throw undecided();
        }
    }

    /** @param user a result of {@link Authorizer#contextOf} */
    public static Requester requester(RequestContext user) {
        String address = user.connection().remote().getAddress().getHostAddress();
        return new Requester(
                new Actor(user.principal().toString(), address, user.clientId()),
                user.access().isUnlimited() ? Rights.ALL : new UserRights(user.access()));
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
