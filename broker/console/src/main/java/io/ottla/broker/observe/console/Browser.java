package io.ottla.broker.observe.console;

import com.sun.net.httpserver.HttpExchange;
import io.ottla.broker.observe.console.request.Body;
import io.ottla.broker.observe.console.request.Caller;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.observe.web.Answers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads from and writes to the sender of an HTTP request, and closes the connection if that takes too long. A waiting
 * request takes the place of another. Before Java 24, it also blocks a carrier thread that other virtual threads need.
 */
final class Browser {
    private static final int DISCARDED_BYTES_MAX = 8 * Body.VALUE_BYTES_MAX;
    private static final long BODY_PATIENCE_S = 60;
    private static final long PATIENCE_S = 10;

    private Browser() {}

    static Caller caller(HttpExchange exchange) {
        return Caller.of(
                exchange.getRemoteAddress(),
                Objects.requireNonNullElse(exchange.getRequestHeaders().get("X-Forwarded-For"), List.of()));
    }

    /** Returns the body of a request, still unread. Refuses one that is announced as too large. */
    static Body body(HttpExchange exchange) throws Refusal {
        int bytesMax = Body.bytesMax(exchange.getRequestURI().getRawPath());
        // The server has refused the request if this is not a number.
        String announced = exchange.getRequestHeaders().getFirst("Content-Length");
        checkSize(announced == null ? 0 : Long.parseLong(announced), bytesMax);
        return () -> readBody(exchange, bytesMax);
    }

    private static byte[] readBody(HttpExchange exchange, int bytesMax) throws Refusal {
        CompletableFuture<Void> limit = interruptAfter(BODY_PATIENCE_S);
        try {
            byte[] body = exchange.getRequestBody().readNBytes(bytesMax + 1);
            checkSize(body.length, bytesMax);
            return body;
        } catch (IOException e) {
            throw Refusal.wrong("the body of the request is incomplete: " + e.getMessage());
        } finally {
            limit.cancel(false);
        }
    }

    private static void checkSize(long bytes, int bytesMax) throws Refusal {
        if (bytes > bytesMax) {
            String limit = bytesMax < 1 << 20 ? (bytesMax >> 10) + " KiB" : (bytesMax >> 20) + " MiB";
            throw new Refusal(413, "the body of a request has at most " + bytesMax + " bytes (" + limit + ") here");
        }
    }

    /** Discards the rest of a request that has been answered. */
    static void discardBody(HttpExchange exchange) throws IOException {
        CompletableFuture<Void> limit = interruptAfter(PATIENCE_S);
        try (InputStream body = exchange.getRequestBody()) {
            Answers.discardRest(body, DISCARDED_BYTES_MAX);
        } finally {
            limit.cancel(false);
        }
    }

    /** Sends a line of a live answer. */
    static void sendLine(HttpExchange exchange, byte[] json) throws IOException {
        CompletableFuture<Void> limit = interruptAfter(PATIENCE_S);
        try {
            OutputStream out = exchange.getResponseBody();
            out.write(json);
            out.write('\n');
            out.flush();
        } finally {
            limit.cancel(false);
        }
    }

    /** An interrupt closes the connection for which this thread waits. */
    private static CompletableFuture<Void> interruptAfter(long seconds) {
        return CompletableFuture.runAsync(
                Thread.currentThread()::interrupt, CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS));
    }
}
