package io.ottla.broker.api;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.ActiveController;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.Optional;

/**
 * Handles an API in which each request is one command for the active controller. A response reports at most one error,
 * which is that of the whole request.
 *
 * @param <Q> the request
 * @param <C> the controller's reply to the command
 * @param <R> the response
 */
public interface CommandHandler<Q extends ApiMessage, C, R extends ApiMessage> extends ApiHandler<Q, R> {
    ActiveController controller();

    Command<C> command(Q request);

    /** The response after the controller has carried out the command. */
    R done(C reply);

    /** The response after the request has failed, in this broker or in the controller. */
    R failed(ApiError error);

    @Override
    default void handle(RequestContext context, Q request, Responder<R> responder) {
        controller().submit(command(request), new ControllerAnswer<>(responder, this::done, this::failed));
    }

    @Override
    default Optional<R> failure(RequestContext context, Q request, ErrorCode error) {
        return Optional.of(failed(new ApiError(error, null)));
    }
}
