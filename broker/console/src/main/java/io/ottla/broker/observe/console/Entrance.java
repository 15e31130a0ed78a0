package io.ottla.broker.observe.console;

import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.share.Claim;
import io.ottla.broker.observe.console.request.Fields;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.observe.console.session.SessionCookie;
import io.ottla.broker.observe.console.session.Sessions;
import io.ottla.broker.observe.console.session.Sessions.Session;
import io.ottla.broker.observe.console.share.Shares;
import io.ottla.broker.observe.web.secure.ListenerLogins;
import io.ottla.broker.observe.web.secure.Proof;
import io.ottla.broker.observe.web.secure.Users;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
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
 * Finds the user of a request to a console with logins: by the cookie of a session, or else by its password, token
 * or certificate. Either way, the listener checks the login. Any thread may use this class.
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

    private final ListenerLogins logins;
    private final Users<Api> users;
    private final Sessions sessions;

    /**
     * For requests whose passwords are not known yet, by address. They hold nothing of the {@link Capacity}, so wrong
     * passwords cannot keep it from users.
     */
    private final Shares strangers;

    private final Shares checks = new Shares(CHECKS_MAX, CHECKS_MAX / 4, "turns to check passwords");

    /** Makes the APIs of users. */
    private record UserApis(ClusterClient.Home home, Function<ClusterClient.Home, Api> apis)
            implements Users.Keeper<Api> {
        @Override
        public Api create(Visitor visitor) {
            return apis.apply(home.as(visitor));
        }

        @Override
        public boolean isRefused(Api api) {
            return api.isLoginRefused();
        }
    }

    @FunctionalInterface
    private interface Check {
        Api run() throws IOException, Users.TooManyUsersException;
    }

    /**
     * @param apis makes the API of a user
     * @param requestsMax the port's limit
     */
    Entrance(
            ListenerLogins logins,
            Supplier<SecurityImage> security,
            ClusterClient.Home home,
            Function<ClusterClient.Home, Api> apis,
            int requestsMax,
            LongSupplier clockMs) {
        this.strangers = new Shares(requestsMax / 4, requestsMax / 16, "places for logins");
        this.logins = logins;
        this.users = new Users<>(logins, new UserApis(home, apis), clockMs, USERS_MAX);
        this.sessions = new Sessions(security, clockMs);
    }

    private static String basic(String name, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the user of a request. Only a proof that is new to the console is checked here. */
    Sender userOf(HttpExchange exchange) throws Refusal, IOException {
        Optional<Session> session = sessionsOf(exchange).stream().findFirst();
        if (session.isPresent()) {
            return Sender.ofUser("User:" + session.get().user());
        }
        Proof proof = proofOf(exchange, session);
        if (users.visitorIfKnown(proof).isEmpty()) {
            checkStranger(exchange, proof, () -> users.find(proof, exchange.remoteAddress()));
        }
        Principal user = users.visitorIfKnown(proof)
                .orElseThrow(() -> Refusal.unavailable("the console has just forgotten this login: try again"))
                .principal();
        return user.equals(Principal.ANONYMOUS) ? Browser.address(exchange) : Sender.ofUser(user.toString());
    }

    /** Checks the proof again if that is due. */
    Api apiOf(HttpExchange exchange) throws Refusal, IOException {
        Optional<Session> session = sessionsOf(exchange).stream().findFirst();
        Proof proof = proofOf(exchange, session);
        try {
            return run(proof, () -> users.find(proof, exchange.remoteAddress()));
        } catch (Refusal refusal) {
            if (refusal.status() == Refusal.UNAUTHORIZED) {
                session.ifPresent(sessions::end);
            }
            throw refusal;
        }
    }

    /** The session comes first, since a proxy may send a login of its own by HTTP Basic. */
    private Proof proofOf(HttpExchange exchange, Optional<Session> session) throws Refusal {
        Optional<Proof> shown =
                logins.takesCertificates() || hasBasic(exchange) ? logins.proofOf(exchange) : Optional.empty();
        return session.flatMap(open -> Proof.inHeader(open.authorization()))
                .or(() -> shown)
                .orElseThrow(() -> new Refusal(Refusal.UNAUTHORIZED, "log in with " + logins.wanted()));
    }

    /** Adds the challenge to a response with status 401. */
    void askForLogin(HttpExchange exchange) {
        logins.askForLogin(exchange);
    }

    private void checkStranger(HttpExchange exchange, Proof proof, Check check) throws Refusal, IOException {
        Sender address = Browser.address(exchange);
        try (Claim place = strangers.take(address, 1);
                Claim turn = checks.await(address, 1, Turn.PATIENCE_MS)) {
            Api unused = run(proof, check);
        }
    }

    private Api run(Proof proof, Check check) throws Refusal, IOException {
        try {
            return check.run();
        } catch (RefusedLoginException e) {
            throw proof instanceof Proof.Password && logins.takesPasswords()
                    ? Refusal.wrongLogin()
                    : new Refusal(Refusal.UNAUTHORIZED, e.getMessage());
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
        Proof proof = Proof.inHeader(session.authorization()).orElseThrow(Refusal::wrongLogin);
        checkStranger(exchange, proof, () -> users.logIn(proof, exchange.remoteAddress()));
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
