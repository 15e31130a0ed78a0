package io.ottla.broker.api;

import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import java.util.function.Function;

/**
 * Turns the controller's reply to a command into the response of a request.
 *
 * @param <C> the reply to the command
 * @param <R> the response
 */
public record ControllerAnswer<C, R>(Responder<R> responder, Function<C, R> done, Function<ApiError, R> refused)
        implements CommandReply<C> {

    @Override
    public void done(C reply) {
        send(done, reply);
    }

    @Override
    public void refused(ApiError error) {
        send(refused, error);
    }

    /** An exception fails this request only. It must not reach the controller, which is the caller. */
    private <T> void send(Function<T, R> shape, T outcome) {
        R response;
        try {
            response = shape.apply(outcome);
        } catch (RuntimeException e) {
            responder.fail(e);
            return;
        }
        responder.relay(response);
    }
}
