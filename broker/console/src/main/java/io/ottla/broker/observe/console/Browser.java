package io.ottla.broker.observe.console;

import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.http.HttpRefusal;
import io.ottla.broker.observe.console.request.Body;
import io.ottla.broker.observe.console.request.Caller;
import io.ottla.broker.observe.console.request.Refusal;
import java.io.IOException;

/** Reads from the sender of an HTTP request. */
final class Browser {
    private Browser() {}

    static Caller caller(HttpExchange exchange) {
        return Caller.of(exchange.remoteAddress(), exchange.headers("X-Forwarded-For"));
    }

    /** Returns the body of a request, still unread. Refuses one that is announced as too large. */
    static Body body(HttpExchange exchange, int bytesMax, Turn turn) throws Refusal {
        try {
            exchange.checkBodySize(bytesMax);
        } catch (HttpRefusal e) {
            throw new Refusal(e.status(), e.getMessage());
        }
        return () -> readBody(exchange, bytesMax, turn);
    }

    /** Leaves the turn to others meanwhile, or a few stalled bodies would stop the console. The port counts the bytes. */
    private static byte[] readBody(HttpExchange exchange, int bytesMax, Turn turn) throws Refusal {
        turn.close();
        try {
            byte[] body = exchange.body(bytesMax);
            turn.take();
            return body;
        } catch (HttpRefusal e) {
            throw new Refusal(e.status(), e.getMessage());
        } catch (IOException e) {
            throw Refusal.wrong("the body of the request is incomplete: " + e.getMessage());
        }
    }
}
