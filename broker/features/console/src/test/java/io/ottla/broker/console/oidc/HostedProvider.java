package io.ottla.broker.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.security.oauth.TestIssuer;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.Json.InvalidJsonException;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * For tests: a mock with the {@link Habits} of a provider that cannot be installed. It serves {@code https://HOST/PATH}
 * as {@code /HOST/PATH} on the loopback address.
 */
final class HostedProvider implements LoginPage, AutoCloseable {
    private final Habits habits;
    private final TestIssuer keys = new TestIssuer().withRsaKey("key");
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String document;
    private final Map<String, Object> addresses;

    /** The requests of the logins by their codes, which are also their refresh tokens. */
    private final Map<String, Query> logins = new ConcurrentHashMap<>();

    private final Set<String> idTokens = ConcurrentHashMap.newKeySet();

    HostedProvider(Habits habits) throws IOException, GeneralSecurityException, InvalidJsonException {
        this.habits = habits;
        this.document = local(habits.document()).replace('\'', '"');
        this.addresses = Json.object(document);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Replaces the real provider's addresses in a text. */
    String local(String text) {
        return text.replace("https://", origin() + "/");
    }

    private String origin() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public String logIn(URI providerPage, String user) throws Refusal {
        Query request = Query.parse(providerPage.getRawQuery());
        String code = UUID.randomUUID().toString();
        logins.put(code, request);
        boolean areKnown = habits.scopes().containsAll(scopesIn(request));
        return (areKnown ? "code=" + code : "error=invalid_scope") + "&state=" + request.text("state");
    }

    /** Returns the page to which the logout sends the browser; empty text for an error page. */
    String logOut(URI providerPage) throws Refusal {
        Query request = Query.parse(providerPage.getRawQuery());
        return providerPage.toString().startsWith(addresses.get("end_session_endpoint") + "?")
                ? habits.pageAfterLogout(request, idTokens.contains(request.text("id_token_hint")))
                : "";
    }

    static List<String> scopesIn(Query request) {
        return List.of(request.text("scope").split(" ", -1));
    }

    private void handle(HttpExchange exchange) throws IOException {
        String address = origin() + exchange.getRequestURI().getPath();
        try (exchange) {
            if (address.equals(addresses.get("issuer") + "/.well-known/openid-configuration")) {
                respond(exchange, 200, document);
            } else if (address.equals(addresses.get("jwks_uri"))) {
                respond(exchange, 200, keys.keySet());
            } else if (address.equals(addresses.get("token_endpoint"))) {
                issueTokens(exchange);
            } else {
                respond(exchange, 404, "");
            }
        } catch (GeneralSecurityException | Refusal e) {
            throw new IOException(e);
        }
    }

    private void issueTokens(HttpExchange exchange) throws IOException, GeneralSecurityException, Refusal {
        Query form = Query.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        boolean isRenewal = form.has("refresh_token");
        String code = form.text(isRenewal ? "refresh_token" : "code");
        Query login = logins.get(code);
        if (isRenewal && !habits.renews(form)) {
            respond(exchange, 400, "{\"error\":\"invalid_request\"}");
            return;
        }
        String access = habits.accessClaims(login);
        String nonce = isRenewal ? "" : ",'nonce':'" + login.text("nonce") + "'";
        String id = sign("'aud':'" + login.text("client_id") + "'," + habits.idClaims(login) + nonce);
        idTokens.add(id);
        JsonObject tokens = new JsonObject()
                .put("token_type", "Bearer")
                .put("access_token", access.isEmpty() ? "opaque" : sign(access))
                .put("id_token", id);
        if (!isRenewal && habits.issuesRefreshToken(login)) {
            tokens.put("refresh_token", code);
        }
        respond(exchange, 200, tokens.toString());
    }

    private String sign(String claims) throws GeneralSecurityException {
        long nowS = System.currentTimeMillis() / 1000;
        String all = "{'iss':'%s','iat':%s,'exp':%s,'jti':'%s',%s}"
                .formatted(addresses.get("issuer"), nowS, nowS + 3_600, UUID.randomUUID(), claims);
        return keys.sign("RS256", "key", all.replace('\'', '"'));
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(text.getBytes(UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
