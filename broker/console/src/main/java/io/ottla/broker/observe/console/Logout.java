package io.ottla.broker.observe.console;

import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.storage.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Makes a browser forget its user's password. The console keeps no session, so that each broker can answer each request.
 *
 * <p>A browser keeps the last login that a server has accepted. So the page posts a placeholder, which only this path
 * accepts. Then it asks by a GET if the browser still sends another login.
 */
final class Logout {
    static final String PATH = "/logout";

    /** The same as in {@code rights.js}. */
    private static final String PLACEHOLDER =
            "Basic " + Base64.getEncoder().encodeToString("logged-out:logged-out".getBytes(StandardCharsets.UTF_8));

    private Logout() {}

    /** @param authorization the header of a request; null if it has none */
    static boolean isLoggedOut(String authorization) {
        return authorization == null || authorization.equals(PLACEHOLDER);
    }

    static byte[] answer(HttpExchange exchange) throws Refusal {
        String authorization = exchange.header("Authorization");
        if (exchange.method().equals("POST") && !PLACEHOLDER.equals(authorization)) {
            throw new Refusal(Refusal.UNAUTHORIZED, "only the console's page can log out");
        }
        return new JsonObject().put("loggedOut", isLoggedOut(authorization)).toBytes();
    }
}
