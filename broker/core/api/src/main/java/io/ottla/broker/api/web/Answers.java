package io.ottla.broker.api.web;

import io.ottla.broker.net.http.HttpExchange;

/** Sets the headers that the answers of several servers have. Runs on the thread of the request. */
public final class Answers {
    private Answers() {}

    /** Forbids browsers and proxies to store the answer, or to guess another type for it. */
    public static void forbidCachingAndSniffing(HttpExchange exchange) {
        exchange.setHeader("X-Content-Type-Options", "nosniff");
        exchange.setHeader("Cache-Control", "no-store");
    }

    /** Makes a browser ask its user for a name and a password. */
    public static void askForLogin(HttpExchange exchange) {
        exchange.setHeader("WWW-Authenticate", "Basic realm=\"Ottla\", charset=\"UTF-8\"");
    }
}
