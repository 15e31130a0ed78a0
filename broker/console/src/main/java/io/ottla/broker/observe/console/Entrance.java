package io.ottla.broker.observe.console;

import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.share.Claim;
import io.ottla.broker.observe.console.request.Fields;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.observe.console.session.SessionCookie;
import io.ottla.broker.observe.console.session.Sessions;
import io.ottla.broker.observe.console.session.Sessions.Session;
import io.ottla.broker.observe.console.share.Shares;
import io.ottla.broker.observe.web.secure.PasswordLogins;
import io.ottla.broker.observe.web.secure.Users;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.SaslSettings;
import io.ottla.controller.image.SecurityImage;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds the user of a request to a console with logins: by the cookie of a session, or else by HTTP Basic. Either way,
 * the broker checks the password. Any thread may use this class.
 */
final class Entrance {
    static final String LOGIN = "/login";
    static final String LOGOUT = "/logout";

    /** Limits what a session keeps. */
    private static final int LOGIN_BYTES_MAX = 4 << 10;

    private static final int USERS_MAX = 20;

    /** A check by SCRAM computes for milliseconds, and the broker delays each refusal. */
    private static final int CHECKS_MAX = 8;

    /** After this time without a request, only sessions have a user's password. */
    private static final long UNUSED_MS = 60_000;

    private static final long SWEEP_INTERVAL_MS = 15_000;

    /**
     * A browser that has used HTTP Basic keeps the last login that a server has accepted. So the page posts this
     * placeholder, which only {@link #LOGOUT} accepts. It is the same as in {@code login.js}.
     */
    private static final String PLACEHOLDER = basic("logged-out", "logged-out");

    private final Users<Api> users;
    private final Sessions sessions;

    /**
     * For requests whose passwords are not known yet, by address. They hold nothing of the {@link Capacity}, so wrong
     * passwords cannot keep it from users.
     */
    private final Shares strangers;

    private final Shares checks = new Shares(CHECKS_MAX, CHECKS_MAX / 4, "turns to check passwords");

    /** Logs in to the broker, and makes the APIs of users. */
    private record UserApis(ClusterClient.Home home, Function<ClusterClient.Home, Api> apis)
            implements Users.Broker<Api> {
        @Override
        public void check(ClientLogin login) throws IOException {
            BrokerConnection.toHome(home.as(login), ClusterClient.ANSWER_TIMEOUT_MS)
                    .close();
        }

        @Override
        public Api create(ClientLogin login) {
            return apis.apply(home.as(login));
        }

        @Override
        public boolean isRefused(Api api) {
            return api.isLoginRefused();
        }
    }

    @FunctionalInterface
    private interface Check {
        Optional<Api> run() throws IOException, Users.TooManyUsersException;
    }

    /**
     * @param apis makes the API of a user
     * @param requestsMax the port's limit
     */
    Entrance(
            SaslSettings logins,
            Supplier<SecurityImage> security,
            ClusterClient.Home home,
            Function<ClusterClient.Home, Api> apis,
            int requestsMax,
            LongSupplier clockMs) {
        this.strangers = new Shares(requestsMax / 4, requestsMax / 16, "places for logins");
        this.users = new Users<>(new PasswordLogins(logins, security), new UserApis(home, apis), clockMs, USERS_MAX);
        this.sessions = new Sessions(security, clockMs);
    }

    private static String basic(String name, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the user of a request. Only a password that is new to the console is checked here. */
    Sender userOf(HttpExchange exchange) throws Refusal, IOException {
        Optional<Session> session = sessionOf(exchange);
        String authorization = exchange.header("Authorization");
        Optional<String> name = session.map(Session::user).or(() -> users.nameIfKnown(authorization));
        if (name.isEmpty()) {
            checkStranger(exchange, () -> users.find(authorization));
            name = users.nameIfKnown(authorization);
        }
        return Sender.ofUser("User:" + name.orElseThrow(Refusal::wrongLogin));
    }

    /** Checks the password again if that is due. */
    Api apiOf(HttpExchange exchange) throws Refusal, IOException {
        Optional<Session> session = sessionOf(exchange);
        String authorization = session.map(Session::authorization).orElse(exchange.header("Authorization"));
        Optional<Api> api = run(() -> users.find(authorization));
        if (api.isEmpty()) {
            session.ifPresent(sessions::end);
        }
        return api.orElseThrow(Refusal::wrongLogin);
    }

    /**
     * Returns empty for a request with HTTP Basic alone. The session comes first, since a proxy may send a login of its
     * own in that way.
     */
    private Optional<Session> sessionOf(HttpExchange exchange) throws Refusal {
        Optional<Session> session = sessionsOf(exchange).stream().findFirst();
        if (session.isEmpty() && !hasBasic(exchange)) {
            throw new Refusal(Refusal.UNAUTHORIZED, "log in with the name and password of a user of the brokers");
        }
        return session;
    }

    private void checkStranger(HttpExchange exchange, Check check) throws Refusal, IOException {
        Sender address = Browser.address(exchange);
        try (Claim place = strangers.take(address, 1);
                Claim turn = checks.await(address, 1, Turn.PATIENCE_MS)) {
            if (run(check).isEmpty()) {
                throw Refusal.wrongLogin();
            }
        }
    }

    private static Optional<Api> run(Check check) throws Refusal, IOException {
        try {
            return check.run();
        } catch (Users.TooManyUsersException e) {
            throw Refusal.unavailable(
                    "too many others use the console, whose limit is " + USERS_MAX + " users: try again");
        }
    }

    /** Begins a session for the name and password of the form. */
    byte[] logIn(HttpExchange exchange) throws Refusal, IOException {
        Fields form = Fields.of(() -> Browser.read(exchange, LOGIN_BYTES_MAX));
        form.allow("name", "password");
        String name = form.text("name");
        if (name.contains(":")) {
            // The broker would check another name than the session has.
            throw Refusal.wrongLogin();
        }
        Session session = sessions.prepare(name, basic(name, form.text("password")));
        checkStranger(exchange, () -> users.logIn(session.authorization()));
        sessionsOf(exchange).forEach(sessions::end);
        sessions.begin(session);
        exchange.setHeader("Set-Cookie", cookieFor(exchange).with(session.token()));
        return new JsonObject().put("user", name).toBytes();
    }

    /** A POST ends the browser's session, or accepts the placeholder. The answer tells if the browser still has a login. */
    byte[] logOut(HttpExchange exchange) throws Refusal {
        if (exchange.method().equals("POST")) {
            List<Session> open = sessionsOf(exchange);
            if (open.isEmpty() && !PLACEHOLDER.equals(exchange.header("Authorization"))) {
                throw new Refusal(Refusal.UNAUTHORIZED, "there is no session to end");
            }
            open.forEach(sessions::end);
            exchange.setHeader("Set-Cookie", cookieFor(exchange).removal());
        }
        return new JsonObject()
                .put("loggedOut", sessionsOf(exchange).isEmpty() && !hasBasic(exchange))
                .toBytes();
    }

    /** Forgets the passwords that are no longer needed, until the thread is interrupted. */
    void keepSweeping() {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(SWEEP_INTERVAL_MS);
                sessions.dropEnded();
                users.forgetUnusedFor(UNUSED_MS);
            }
        } catch (InterruptedException consoleCloses) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Session> sessionsOf(HttpExchange exchange) {
        return SessionCookie.tokensIn(exchange.headers("Cookie")).stream()
                .flatMap(token -> sessions.use(token).stream())
                .toList();
    }

    private static boolean hasBasic(HttpExchange exchange) {
        String authorization = exchange.header("Authorization");
        return authorization != null && !authorization.equals(PLACEHOLDER);
    }

    private static SessionCookie cookieFor(HttpExchange exchange) {
        boolean isSecure = exchange.tlsSession().isPresent() || "https".equals(exchange.header("X-Forwarded-Proto"));
        return SessionCookie.of(
                exchange.header("Origin"),
                new SessionCookie(exchange.localAddress().getPort(), isSecure));
    }
}
