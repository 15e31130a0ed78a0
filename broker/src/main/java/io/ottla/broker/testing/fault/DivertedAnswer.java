package io.ottla.broker.testing.fault;

import io.ottla.broker.dispatch.Responder;
import java.util.concurrent.CompletionStage;
import java.util.function.ObjIntConsumer;

/** Gives a response and its throttle time to {@code diversion}, instead of the client. */
public record DivertedAnswer<R>(Responder<R> client, ObjIntConsumer<R> diversion) implements Responder<R> {

    /** Closes a client's connection in place of a response. */
    public static <R> void drop(Responder<R> client, R response, String why) {
        client.closeConnection(why);
        // A second answer is not sent, but the files of its records are released.
        client.send(response);
    }

    @Override
    public void send(R response) {
        diversion.accept(response, 0);
    }

    @Override
    public void sendThrottled(R response, int throttleTimeMs) {
        diversion.accept(response, throttleTimeMs);
    }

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
