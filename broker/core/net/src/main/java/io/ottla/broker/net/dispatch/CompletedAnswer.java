package io.ottla.broker.net.dispatch;

import java.util.function.UnaryOperator;

/**
 * Changes a response before it is sent to the client. For example, {@code complete} adds an error for each topic that
 * the client may not use. Each request needs its own instance.
 *
 * @param access the rights that {@code complete} may ask for
 */
public record CompletedAnswer<R>(Responder<R> client, Access access, UnaryOperator<R> complete)
        implements ForwardingResponder<R> {

    @Override
    public void send(R response) {
        sendThrottled(response, 0);
    }

    @Override
    public void sendThrottled(R response, int throttleTimeMs) {
        access.run(() -> client.sendThrottled(complete.apply(response), throttleTimeMs), client::fail);
    }
}
