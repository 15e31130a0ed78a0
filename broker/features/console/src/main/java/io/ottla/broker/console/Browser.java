package io.ottla.broker.console;

import io.ottla.broker.console.request.Body;
import io.ottla.broker.console.request.Caller;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.session.SessionCookie;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.http.HttpRefusal;
import io.ottla.storage.budget.Sender;
import java.io.IOException;

/** Reads from the sender of an HTTP request. */
final class Browser {
    private Browser() {}

    static Caller caller(HttpExchange exchange) {
        return Caller.of(exchange.remoteAddress(), exchange.headers("X-Forwarded-For"));
    }

    /** The sender of a request without a login. */
    static Sender address(HttpExchange exchange) {
        return Sender.withoutLogin(exchange.remoteAddress().getAddress().getHostAddress(), "");
    }

    /** The cookies for the address at which the browser sees the console. */
    static SessionCookie cookie(HttpExchange exchange) {
        boolean isSecure = exchange.tlsSession().isPresent() || "https".equals(exchange.header("X-Forwarded-Proto"));
        return SessionCookie.of(
                exchange.header("Origin"),
                new SessionCookie(exchange.localAddress().getPort(), isSecure));
    }

    /** Waits for room for the body of a request to the API, and returns it unread. Refuses one that is too large. */
    static Body body(HttpExchange exchange, Turn turn) throws Refusal, InterruptedException {
        int bytesMax = Body.bytesMax(exchange.uri().getRawPath());
        try {
            exchange.checkBodySize(bytesMax);
        } catch (HttpRefusal e) {
            throw new Refusal(e.status(), e.getMessage());
        }
        // A body in chunks does not tell its size. The port's buffer for a body grows by doubling.
        long bytes = exchange.header("Transfer-Encoding") == null ? exchange.announcedBytes() : bytesMax;
        turn.expectBody(2 * Long.highestOneBit(Math.max(1, bytes - 1)));
        return () -> {
            turn.pause();
            byte[] body = read(exchange, bytesMax);
            turn.take();
            return body;
        };
    }

    static byte[] read(HttpExchange exchange, int bytesMax) throws Refusal {
        try {
            return exchange.body(bytesMax);
        } catch (HttpRefusal e) {
            throw new Refusal(e.status(), e.getMessage());
        } catch (IOException e) {
            throw Refusal.wrong("the body of the request is incomplete: " + e.getMessage());
        }
    }
}
