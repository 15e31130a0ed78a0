package io.ottla.broker.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.ottla.broker.config.Settings;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.security.oauth.TestIssuer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;

/**
 * For tests: an OpenID provider on the loopback address, whose tokens a test can spoil. It checks the client secret, the
 * redirect URI and PKCE. But it redeems a code any number of times, so only the console can stop a replay.
 */
public final class MockProvider implements LoginPage, AutoCloseable {
    public static final String CLIENT = "console";
    public static final String SECRET = "hunter2-of-console";

    private static final String KEY = "key";
    private static final long LIFE_S = 3_600;

    private final TestIssuer keys = new TestIssuer().withRsaKey(KEY);
    private final HttpServer server;
    private final Map<String, Login> byCode = new ConcurrentHashMap<>();
    private final AtomicInteger requests = new AtomicInteger();

    volatile UnaryOperator<String> discovery;
    volatile Signer idTokens;
    volatile Signer accessTokens;
    volatile boolean isDown;
    volatile boolean hasPublicClient;
    volatile boolean refusesRenewals;

    /** The fields of the error with which the provider answers a renewal that names a scope; null for none. */
    volatile String errorForScope;

    /** Makes a token of the right claims. */
    @FunctionalInterface
    interface Signer {
        String tokenOf(String claims) throws GeneralSecurityException;
    }

    private record Login(String user, Query request) {}

    public MockProvider() throws IOException, GeneralSecurityException {
        this(HttpServer.create());
    }

    private MockProvider(HttpServer server) throws IOException, GeneralSecurityException {
        this.server = server;
        reset();
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    static MockProvider withTls(SSLContext tls) throws IOException, GeneralSecurityException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return new MockProvider(server);
    }

    /** Makes the provider work properly. */
    void reset() {
        discovery = UnaryOperator.identity();
        idTokens = this::sign;
        accessTokens = this::sign;
        isDown = false;
        hasPublicClient = false;
        refusesRenewals = false;
        errorForScope = null;
    }

    public String issuer() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    int requests() {
        return requests.get();
    }

    /** The settings of a broker that has only this provider's tokens, and a console with single sign-on. */
    public Settings.Builder broker() {
        return Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "OAUTHBEARER")
                .set("connection.failed.authentication.delay.ms", "1")
                .set("sasl.oauthbearer.jwks.endpoint.url", issuer() + "/keys")
                .set("sasl.oauthbearer.expected.issuer", issuer())
                .set("sasl.oauthbearer.expected.audience", "kafka")
                .set("ottla.console.listener", ":0")
                .set("ottla.console.oidc.client.id", CLIENT)
                .set("ottla.console.oidc.client.secret", SECRET);
    }

    @Override
    public String logIn(URI providerPage, String user) throws Refusal {
        Query request = Query.parse(providerPage.getRawQuery());
        String code = UUID.randomUUID().toString();
        byCode.put(code, new Login(user, request));
        return "code=" + code + "&state=" + request.text("state");
    }

    /** A token for the brokers. Its user is in the group {@code team-of-USER}. */
    public String accessToken(String user) throws GeneralSecurityException {
        return accessTokens.tokenOf(claims(user, "kafka", "'groups':['team-of-" + user + "']"));
    }

    String sign(String claims) throws GeneralSecurityException {
        return keys.sign("RS256", KEY, claims);
    }

    static String signByStranger(String claims) throws GeneralSecurityException {
        return new TestIssuer().withRsaKey(KEY).sign("RS256", KEY, claims);
    }

    static String unsigned(String claims) {
        return encode("{\"alg\":\"none\"}".getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8)) + ".";
    }

    /** Replaces the value of a claim that is a number or a text. */
    static String with(String claims, String name, Object value) {
        return claims.replaceFirst(
                "(\"" + name + "\":)[^,}]+", "$1" + (value instanceof Number ? value : "\"" + value + "\""));
    }

    private String claims(String user, String audience, String more) {
        long nowS = System.currentTimeMillis() / 1000;
        return json("{'iss':'%s','aud':'%s','sub':'%s','iat':%s,'exp':%s,'jti':'%s',%s}"
                .formatted(issuer(), audience, user, nowS, nowS + LIFE_S, UUID.randomUUID(), more));
    }

    private void handle(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        try (exchange) {
            switch (isDown ? "" : exchange.getRequestURI().getPath()) {
                case "/.well-known/openid-configuration" -> respond(exchange, 200, discovery.apply(document()));
                case "/keys" -> respond(exchange, 200, keys.keySet());
                case "/token" -> issueTokens(exchange);
                default -> respond(exchange, 503, "");
            }
        } catch (GeneralSecurityException | Refusal e) {
            throw new IOException(e);
        }
    }

    private String document() {
        return json("{'issuer':'@','authorization_endpoint':'@/auth','token_endpoint':'@/token','jwks_uri':'@/keys',"
                        + "'end_session_endpoint':'@/logout','subject_types_supported':['public']}")
                .replace("@", issuer());
    }

    /** A refresh token is the code of its login. */
    private void issueTokens(HttpExchange exchange) throws IOException, GeneralSecurityException, Refusal {
        Query form = Query.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        String basic = "Basic " + Base64.getEncoder().encodeToString((CLIENT + ":" + SECRET).getBytes(UTF_8));
        String given = form.has("client_secret")
                ? form.text("client_secret")
                : exchange.getRequestHeaders().getFirst("Authorization");
        boolean wantsPost = discovery.apply(document()).contains("client_secret_post");
        boolean isClient = hasPublicClient
                ? given == null && form.text("client_id").equals(CLIENT)
                : (wantsPost ? SECRET : basic).equals(given);
        if (!isClient) {
            respond(exchange, 401, json("{'error':'invalid_client','error_description':'" + given + "'}"));
            return;
        }
        if (errorForScope != null && form.has("scope")) {
            respond(exchange, 400, json("{" + errorForScope + "}"));
            return;
        }
        String code = form.text(form.has("code") ? "code" : "refresh_token");
        Login login = byCode.get(code);
        if (login == null || (form.has("code") ? !fits(form, login.request()) : refusesRenewals)) {
            respond(exchange, 400, json("{'error':'invalid_grant'}"));
            return;
        }
        String nonce = "'nonce':'" + login.request().text("nonce") + "'";
        String id = idTokens.tokenOf(claims(login.user(), CLIENT, nonce));
        respond(
                exchange,
                200,
                json("{'token_type':'Bearer','access_token':'%s','id_token':'%s','refresh_token':'%s'}"
                        .formatted(accessToken(login.user()), id, code)));
    }

    private static boolean fits(Query form, Query request) throws GeneralSecurityException {
        byte[] hash = MessageDigest.getInstance("SHA-256")
                .digest(form.text("code_verifier").getBytes(UTF_8));
        return encode(hash).equals(request.text("code_challenge"))
                && form.text("redirect_uri").equals(request.text("redirect_uri"));
    }

    private static String json(String withApostrophes) {
        return withApostrophes.replace('\'', '"');
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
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
