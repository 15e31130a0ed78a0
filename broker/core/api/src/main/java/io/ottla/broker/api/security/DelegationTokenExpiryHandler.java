package io.ottla.broker.api.security;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.ActiveController;
import io.ottla.controller.decide.Command;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.Optional;

/** Handles an API that changes when a delegation token expires. */
abstract class DelegationTokenExpiryHandler<Q extends ApiMessage, R extends ApiMessage> implements ApiHandler<Q, R> {
    private final ActiveController controller;

    DelegationTokenExpiryHandler(ActiveController controller) {
        this.controller = controller;
    }

    /** The command for the controller, which replies with the new time of expiry. */
    abstract Command<Long> command(Q request, String client);

    abstract R response(ErrorCode error, long expiryMs);

    /** The controller checks that the client is the owner or a renewer of the token. */
    @Override
    public Permit<Q, R> permit(RequestContext context, Q request) {
        return Permit.whole();
    }

    @Override
    public ErrorCode refusal(RequestContext context, Q request) {
        return TokenRequests.refusal(context.principal());
    }

    @Override
    public void handle(RequestContext context, Q request, Responder<R> responder) {
        AuditedController.of(controller, context)
                .submit(
                        command(request, context.principal().toString()),
                        new ControllerAnswer<>(
                                responder,
                                expiryMs -> response(ErrorCode.NONE, expiryMs),
                                error -> response(error.code(), TokenRequests.NO_TIME)));
    }

    @Override
    public Optional<R> failure(RequestContext context, Q request, ErrorCode error) {
        return Optional.of(response(error, TokenRequests.NO_TIME));
    }
}
