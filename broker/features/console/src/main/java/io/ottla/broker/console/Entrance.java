package io.ottla.broker.console;

import io.ottla.broker.api.web.secure.ListenerLogins;
import io.ottla.broker.api.web.secure.Proof;
import io.ottla.broker.api.web.secure.Users;
import io.ottla.broker.console.oidc.OidcSettings;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.session.SessionCookie;
import io.ottla.broker.console.session.SessionLogin;
import io.ottla.broker.console.session.Sessions;
import io.ottla.broker.console.session.Sessions.Session;
import io.ottla.broker.console.share.Shares;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.share.Claim;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.budget.Sender;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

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

    private static final long SWEEP_INTERVAL_MS = 15_000;

    /**
     * A browser that has used HTTP Basic keeps the last login that a server has accepted. So the page posts this
     * placeholder, which only {@link #LOGOUT} accepts. It is the same as in {@code login.js}.
     */
    private static final String PLACEHOLDER = basic("logged-out", "logged-out");

    private final ListenerLogins logins;
    private final Optional<SignOnRoutes> signOn;
    private final String ways;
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
            ConsoleEndpoint.Logins taken,
            Optional<SignOnRoutes> signOn,
            ClusterClient.Home home,
            Function<ClusterClient.Home, Api> apis,
            int requestsMax,
            LongSupplier clockMs) {
        this.strangers = new Shares(requestsMax / 4, requestsMax / 16, "places for logins");
        this.logins = taken.ofListener();
        this.signOn = signOn;
        this.ways = String.join(", ", listWays());
        this.users = new Users<>(logins, new UserApis(home, apis), clockMs, USERS_MAX);
        this.sessions = new Sessions(taken.security(), clockMs);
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
        Principal user = knownUser(proof).principal();
        return user.equals(Principal.ANONYMOUS) ? Browser.address(exchange) : Sender.ofUser(user.toString());
    }

    private Visitor knownUser(Proof proof) throws Refusal {
        return users.visitorIfKnown(proof)
                .orElseThrow(() -> Refusal.unavailable("the console has just forgotten this login: try again"));
    }

    /** Waits for the renewal of a session's expired token. Called before a request takes a turn, which others need. */
    void awaitToken(HttpExchange exchange) throws Refusal {
        if (signOn.isPresent()) {
            Proof unused = proofOf(exchange, sessionsOf(exchange).stream().findFirst());
        }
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
        if (session.isPresent()) {
            return session.get().login().proof();
        }
        Optional<Proof> shown = showsLogin(exchange) ? logins.proofOf(exchange) : Optional.empty();
        return shown.orElseThrow(() -> new Refusal(Refusal.UNAUTHORIZED, "log in with " + logins.wanted()));
    }

    /** The ways to log in, which tell the page what its form offers. For example, {@code sso, password, token}. */
    String ways() {
        return ways;
    }

    private List<String> listWays() {
        List<String> all = new ArrayList<>();
        signOn.ifPresent(unused -> all.add("sso"));
        if (logins.takesPasswords()) {
            all.add("password");
        }
        if (logins.takesTokens()) {
            all.add("token");
        }
        if (logins.takesCertificates()) {
            all.add("certificate");
        }
        return all;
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
        Proof proof = Proof.inHeader(basic(name, form.text("password"))).orElseThrow(Refusal::wrongLogin);
        Session session = sessions.prepare(name, new SessionLogin.Password(proof));
        checkStranger(exchange, proof, () -> users.logIn(proof, exchange.remoteAddress()));
        // The name may be the id of a delegation token. The session then counts towards the limits of its owner.
        String user = knownUser(proof).name();
        return begin(exchange, user.equals(name) ? session : sessions.prepare(user, session.login()));
    }

    byte[] beginSignOn(HttpExchange exchange) throws Refusal {
        return signOn().begin(exchange);
    }

    /** Begins a session for the callback of the OpenID provider, if the listener accepts the provider's token. */
    byte[] finishSignOn(HttpExchange exchange) throws Refusal, IOException {
        InetSocketAddress from = exchange.remoteAddress();
        SessionLogin login =
                new SessionLogin.SignedOn(signOn().finish(exchange, (before, next) -> keepApi(before, next, from)));
        Proof proof = login.proof();
        checkStranger(exchange, proof, () -> users.logIn(proof, from));
        return begin(exchange, sessions.prepare(knownUser(proof).name(), login));
    }

    /** Lets a renewed token take the place of the old token, so that the user's pages keep their rates. */
    private void keepApi(String tokenBefore, String token, InetSocketAddress from) {
        try {
            Api unused = users.renew(new Proof.Token(tokenBefore), new Proof.Token(token), from);
        } catch (IOException | Users.TooManyUsersException refused) {
            // The session's next request checks the token again, and gets the refusal.
        }
    }

    private SignOnRoutes signOn() throws Refusal {
        return signOn.orElseThrow(
                () -> Refusal.notFound("this console has no single sign-on: set " + OidcSettings.CLIENT_ID));
    }

    private byte[] begin(HttpExchange exchange, Session session) throws Refusal {
        sessionsOf(exchange).forEach(sessions::end);
        sessions.begin(session);
        exchange.setHeader("Set-Cookie", Browser.cookie(exchange).with(session.token()));
        return new JsonObject().put("user", session.user()).toBytes();
    }

    /**
     * A POST ends the browser's session, or accepts the placeholder. The answer tells if the browser still has a login,
     * and where the user logs out at the OpenID provider.
     */
    byte[] logOut(HttpExchange exchange) throws Refusal {
        JsonObject answer = new JsonObject();
        if (exchange.method().equals("POST")) {
            List<Session> open = sessionsOf(exchange);
            if (open.isEmpty() && !PLACEHOLDER.equals(exchange.header("Authorization"))) {
                throw new Refusal(Refusal.UNAUTHORIZED, "there is no session to end");
            }
            open.forEach(sessions::end);
            exchange.setHeader("Set-Cookie", Browser.cookie(exchange).removal());
            if (!open.isEmpty() && open.getFirst().login() instanceof SessionLogin.SignedOn login) {
                signOn().logoutPage(exchange, login.grant())
                        .ifPresent(page -> answer.put("providerPage", page.toString()));
            }
        }
        return answer.put("loggedOut", sessionsOf(exchange).isEmpty() && !showsLogin(exchange))
                .toBytes();
    }

    /** Forgets the passwords that are no longer needed, until the thread is interrupted. */
    void keepSweeping() {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(SWEEP_INTERVAL_MS);
                sessions.dropEnded();
                users.forgetUnusedFor(Users.UNUSED_MS);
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

    /** True if the request itself may name a user, by a header or by a certificate. */
    private boolean showsLogin(HttpExchange exchange) {
        String authorization = exchange.header("Authorization");
        return logins.takesCertificates() || (authorization != null && !authorization.equals(PLACEHOLDER));
    }
}
