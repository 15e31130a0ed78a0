package io.ottla.broker.net.dispatch;

import java.util.concurrent.CompletionStage;

/** Stands between a handler and its client, and handles only the response. All other calls go on to the client. */
public interface ForwardingResponder<R> extends Responder<R> {

    Responder<R> client();

    @Override
    default void offload(Runnable work) {
        client().offload(work);
    }

    @Override
    default void offloadAfter(CompletionStage<?> ready, Runnable work) {
        client().offloadAfter(ready, work);
    }

    @Override
    default void awaitFollowers() {
        client().awaitFollowers();
    }

    @Override
    default void whenNextArrives(Runnable action) {
        client().whenNextArrives(action);
    }

    @Override
    default void whenHeapIsNeeded(Runnable action) {
        client().whenHeapIsNeeded(action);
    }

    @Override
    default void dismissClient() {
        client().dismissClient();
    }

    @Override
    default void sendNothingThrottled(int throttleTimeMs) {
        client().sendNothingThrottled(throttleTimeMs);
    }

    @Override
    default void closeConnection(String why) {
        client().closeConnection(why);
    }

    @Override
    default void fail(Throwable cause) {
        client().fail(cause);
    }
}
