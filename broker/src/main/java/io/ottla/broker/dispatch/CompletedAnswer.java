package io.ottla.broker.dispatch;

import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * Changes a response before it is sent to the client. For example, {@code complete} adds an error for each topic that
 * the client may not use. Each request needs its own instance.
 *
 * @param access the rights that {@code complete} may ask for
 */
public record CompletedAnswer<R>(Responder<R> client, Access access, UnaryOperator<R> complete)
        implements Responder<R> {

    @Override
    public void offload(Runnable work) {
        client.offload(work);
    }

    @Override
    public void offloadAfter(CompletionStage<?> ready, Runnable work) {
        client.offloadAfter(ready, work);
    }

    @Override
    public void awaitFollowers() {
        client.awaitFollowers();
    }

    @Override
    public void whenNextArrives(Runnable action) {
        client.whenNextArrives(action);
    }

    @Override
    public void send(R response) {
        sendThrottled(response, 0);
    }

    @Override
    public void sendThrottled(R response, int throttleTimeMs) {
        access.run(() -> client.sendThrottled(complete.apply(response), throttleTimeMs), client::fail);
    }

    @Override
    public void sendNothingThrottled(int throttleTimeMs) {
        client.sendNothingThrottled(throttleTimeMs);
    }

    @Override
    public void closeConnection(String why) {
        client.closeConnection(why);
    }

    @Override
    public void fail(Throwable cause) {
        client.fail(cause);
    }
}
