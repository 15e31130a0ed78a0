package io.ottla.broker.observe.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Sends the answers of an {@link HttpListener}. Runs on the thread of the request. */
public final class Answers {
    /** The length of a body that is sent in chunks. */
    public static final int UNKNOWN_LENGTH = 0;

    private static final int NO_BODY = -1;
    private static final int DISCARDED_PIECE_BYTES = 8 << 10;

    private Answers() {}

    /** Writes the body of an answer. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Sends the status, the headers that were set before, and the body. The answer to HEAD has no body. */
    public static void send(HttpExchange exchange, int status, String type, int length, Content body)
            throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        if (exchange.getRequestMethod().equals("HEAD")) {
            sendWithoutBody(exchange, status);
        } else {
            exchange.sendResponseHeaders(status, length);
            body.writeTo(exchange.getResponseBody());
        }
    }

    public static void sendWithoutBody(HttpExchange exchange, int status) throws IOException {
        exchange.sendResponseHeaders(status, NO_BODY);
    }

    /** Forbids browsers and proxies to store the answer, or to guess another type for it. */
    public static void forbidCachingAndSniffing(Headers answer) {
        answer.set("X-Content-Type-Options", "nosniff");
        answer.set("Cache-Control", "no-store");
    }

    /** Makes a browser ask its user for a name and a password. */
    public static void askForLogin(Headers answer) {
        answer.set("WWW-Authenticate", "Basic realm=\"Ottla\", charset=\"UTF-8\"");
    }

    /**
     * Discards the rest of a request's body, up to a limit. Many clients read the answer only after they have sent
     * everything, and lose it if the connection is closed before.
     */
    public static void discardRest(InputStream request, long bytesMax) throws IOException {
        byte[] piece = new byte[DISCARDED_PIECE_BYTES];
        long left = bytesMax;
        while (left > 0 && request.readNBytes(piece, 0, piece.length) == piece.length) {
            left -= piece.length;
        }
    }
}
