package io.ottla.broker.control.link;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.wire.io.ApiMessage;
import java.util.function.UnaryOperator;

/**
 * The handler of an API whose requests have two parts: one for the broker that receives them, and one for the active
 * controller.
 */
public interface SharedHandler<Q extends ApiMessage, R extends ApiMessage> extends ApiHandler<Q, R> {

    /**
     * Does what only this broker can do, such as changing its own log levels. Returns what is left for the controller.
     */
    ControllerPart<Q, R> doOwnPart(RequestContext context, Q request);

    /**
     * The controller's part of a request.
     *
     * @param isEmpty true if nothing is left for the controller. This broker then passes {@code request} to its own
     *     {@link SharedHandler#handle}, and forwards nothing
     * @param complete adds the results of the broker's part to the response
     */
    record ControllerPart<Q, R>(Q request, boolean isEmpty, UnaryOperator<R> complete) {}
}
