package io.ottla.broker.testing.fault;

import io.ottla.broker.net.dispatch.ForwardingResponder;
import io.ottla.broker.net.dispatch.Responder;
import java.util.function.ObjIntConsumer;

/** Gives a response and its throttle time to {@code diversion}, instead of the client. */
public record DivertedAnswer<R>(Responder<R> client, ObjIntConsumer<R> diversion) implements ForwardingResponder<R> {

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
}
