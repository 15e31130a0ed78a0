package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;

/** Hands a request to its API's handler, if neither the client's rights nor the content of the request forbids it. */
public final class PermittedCall {
    private PermittedCall() {}

    public static <Q extends ApiMessage, R extends ApiMessage> void handle(
            ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> responder) {
        if (context.access().isUnlimited()) {
            handleAllowed(handler, context, request, responder);
        } else {
            context.access().run(() -> handlePermitted(handler, context, request, responder), responder::fail);
        }
    }

    private static <Q extends ApiMessage, R extends ApiMessage> void handlePermitted(
            ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> responder) {
        switch (handler.permit(context, request)) {
            case Permit.Whole<Q, R> whole -> handleAllowed(handler, context, request, responder);
            case Permit.Refused<Q, R> refused -> refuse(handler, context, request, responder, refused.error());
            case Permit.Partial<Q, R> partial ->
                handleAllowed(
                        handler,
                        context,
                        partial.request(),
                        new CompletedAnswer<>(responder, context.access(), partial.complete()));
        }
    }

    private static <Q extends ApiMessage, R extends ApiMessage> void handleAllowed(
            ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> responder) {
        ErrorCode refusal = handler.refusal(context, request);
        if (refusal == ErrorCode.NONE) {
            handler.handle(context, request, responder);
        } else {
            refuse(handler, context, request, responder, refusal);
        }
    }

    /** Answers the whole request with an error, or closes the connection if the API has no field for it. */
    private static <Q extends ApiMessage, R extends ApiMessage> void refuse(
            ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> responder, ErrorCode error) {
        handler.failure(context, request, error)
                .ifPresentOrElse(responder::send, () -> responder.closeConnection("its request failed: " + error));
    }
}
