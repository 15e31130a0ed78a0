package io.ottla.broker.console;

import io.ottla.broker.api.web.Answers;
import io.ottla.broker.api.web.KnownHosts;
import io.ottla.broker.api.web.Startup;
import io.ottla.broker.api.web.secure.ListenerLogins;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.console.oidc.OidcSettings;
import io.ottla.broker.console.oidc.SingleSignOn;
import io.ottla.broker.console.request.Body;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.request.Weight;
import io.ottla.broker.console.share.Copies;
import io.ottla.broker.net.BindFailure;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.http.HttpPort;
import io.ottla.broker.net.http.HttpRefusal;
import io.ottla.broker.net.http.RefusalNotes;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.refusal.Refusals;
import io.ottla.broker.security.oauth.JwtRules;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.image.SecurityImage;
import io.ottla.storage.budget.Sender;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the console over HTTP or HTTPS: web pages about this broker and its cluster. Each request has its own thread.
 *
 * <p>The console takes on the TLS and the logins of a listener for clients. With logins, every request for facts
 * needs a user, whom {@link Entrance} finds, and each user has an {@link Api} of its own.
 *
 * <p>The port is opened before the broker writes anything. If the port is in use, the start fails. Until
 * {@link #serve}, a request to the API waits for a few seconds, and then gets the response that the broker is starting.
 */
public final class ConsoleEndpoint implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleEndpoint.class);
    private static final int OK = 200;
    static final String API = "/api/";

    /** Marks the requests of the console's page. It has a form, so the browser must not ask for a password itself. */
    private static final String PAGE_HEADER = "X-Ottla-Page";

    /**
     * Headers that restrict the browser. It runs only the console's own scripts, sends requests only to the console, and
     * shows the console in no other page.
     */
    private static final Map<String, String> RULES = Map.of(
            "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:;"
                            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Referrer-Policy", "no-referrer");

    private final HttpPort server;
    private final KnownHosts hosts;
    private final Guard guard;
    private final LongSupplier clockMs;
    private final Optional<TlsSockets> tls;
    private final BooleanSupplier hasLogins;
    private final Capacity capacity;
    private final LiveAnswers live;

    /**
     * A census asks the brokers hundreds of times. On a virtual thread, it would wait each time behind the requests of
     * all users.
     */
    private final ExecutorService watches = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("ottla-console-watch").daemon().factory());

    private final Startup<Serving> serving = new Startup<>();

    /** The API for all viewers of a broker without logins. */
    private final AtomicReference<Api> api = new AtomicReference<>();

    /** @param entrance empty for a listener that never names its users */
    private record Serving(
            ClusterClient.Home home, OwnFacts own, Writes writes, Optional<Lazy<Entrance>> entrance, Copies copies) {}

    /**
     * @param security returns the cluster's current users
     * @param signOn empty without single sign-on
     * @param tokenRules empty unless the listener itself checks tokens
     */
    public record Logins(
            ListenerLogins ofListener,
            Supplier<SecurityImage> security,
            Optional<OidcSettings> signOn,
            Optional<JwtRules> tokenRules) {}

    private record Answer(int status, String type, byte[] body) {
        static Answer json(int status, byte[] json) {
            return new Answer(status, "application/json", json);
        }

        static Answer error(int status, String message) {
            return json(status, new JsonObject().put("error", message).toBytes());
        }
    }

    private ConsoleEndpoint(
            InetSocketAddress address,
            KnownHosts hosts,
            LongSupplier clockMs,
            Optional<TlsSockets> tls,
            BooleanSupplier hasLogins)
            throws IOException {
        this.hosts = hosts;
        this.guard = new Guard(hosts);
        this.clockMs = clockMs;
        this.hasLogins = hasLogins;
        this.live = new LiveAnswers(clockMs);
        this.tls = tls;
        this.server = HttpPort.bind(address, this.tls);
        this.capacity = Capacity.of(Runtime.getRuntime().maxMemory(), server.requestsMax());
    }

    /**
     * Starts to listen.
     *
     * @param address port 0 for any free port
     * @param hosts the names by which browsers may reach the console
     * @param tls the encryption of the listener that the console uses; empty if it has none
     * @param hasLogins tells if this listener names its users. That can change with {@code ssl.client.auth}
     * @throws IOException when the console cannot listen there
     */
    public static ConsoleEndpoint open(
            InetSocketAddress address,
            KnownHosts hosts,
            LongSupplier clockMs,
            Optional<TlsSockets> tls,
            BooleanSupplier hasLogins)
            throws IOException {
        ConsoleEndpoint endpoint;
        try {
            endpoint = new ConsoleEndpoint(address, hosts, clockMs, tls, hasLogins);
        } catch (IOException e) {
            throw new IOException(
                    "the console cannot be served at " + address.getHostString() + ":" + address.getPort() + ": "
                            + BindFailure.reason(e, "--console PORT or the key ottla.console.listener"),
                    e);
        }
        endpoint.start();
        return endpoint;
    }

    private void start() {
        server.start(this::handle);
        if (hasLogins.getAsBoolean() && tls.isEmpty() && !address().getAddress().isLoopbackAddress()) {
            LOG.warn("Browsers send passwords to the console in the clear. Use a listener with SASL_SSL, or let"
                    + " ottla.console.listener begin with localhost and reach it through a tunnel");
        }
    }

    /** Lets {@code ottla status} name the clients that this port refuses. */
    public void noteRefusalsIn(Refusals record) {
        server.noteRefusals(new RefusalNotes(record, RefusalNotes.Port.CONSOLE));
    }

    /** The address that the console listens on. */
    public InetSocketAddress address() {
        return server.address();
    }

    /**
     * Lets the console answer requests about the cluster. Called when the broker lets clients in.
     *
     * @param listener the local address of the listener that the console uses
     * @param logins empty if this listener never names its users
     * @param stateBytes the part of the node's budget for state that is in use
     */
    public void serve(
            int brokerId,
            InetSocketAddress listener,
            Optional<Logins> logins,
            OwnFacts own,
            Writes allowed,
            LongSupplier stateBytes) {
        if (allowed.includes(Writes.ALL)
                && (logins.isEmpty() || logins.get().ofListener().admitsAnonymous())
                && !address().getAddress().isLoopbackAddress()) {
            LOG.warn(
                    "Anyone who reaches the console can change {}. Use a listener with logins, or let"
                            + " ottla.console.listener begin with localhost",
                    allowed == Writes.ADMIN ? "passwords, rights, settings and offsets" : "settings and offsets");
        }
        ClusterClient.Home known = new ClusterClient.Home(brokerId, listener, new LongAdder(), tls);
        Optional<Lazy<Entrance>> entrance = logins.map(taken -> new Lazy<>(() -> newEntrance(taken, known)));
        if (hasLogins.getAsBoolean()) {
            // Single sign-on tries its provider at the start.
            Entrance unused = entrance.orElseThrow().get();
        }
        serving.finish(new Serving(
                known, own, allowed, entrance, new Copies(Runtime.getRuntime().maxMemory(), stateBytes)));
    }

    private Entrance newEntrance(Logins logins, ClusterClient.Home home) {
        Entrance entrance = new Entrance(logins, signOn(logins), home, this::newApi, server.requestsMax(), clockMs);
        server.threads().execute(entrance::keepSweeping);
        return entrance;
    }

    /** A lambda here would load the classes of single sign-on for each console with logins. */
    private Optional<SignOnRoutes> signOn(Logins logins) {
        if (logins.signOn().isEmpty()) {
            return Optional.empty();
        }
        SingleSignOn signOn = new SingleSignOn(logins.signOn().get(), logins.tokenRules(), clockMs);
        server.threads().execute(signOn::tryProvider);
        return Optional.of(new SignOnRoutes(signOn, hosts, server.requestsMax()));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (Turn turn =
                new Turn(capacity, Weight.of(exchange.method(), exchange.uri().getRawPath()))) {
            Optional<Long> firstLine = respond(exchange, turn);
            if (firstLine.isPresent()) {
                live.follow(exchange, () -> api(exchange), turn, firstLine.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the fingerprint of a live answer that goes on. The answer itself would stay in memory for long. */
    private Optional<Long> respond(HttpExchange exchange, Turn turn) throws IOException, InterruptedException {
        Answer answer = answer(exchange, turn);
        try {
            send(exchange, answer, turn);
        } catch (Refusal noRoom) {
            Answer refusal = Answer.error(noRoom.status(), noRoom.getMessage());
            exchange.send(refusal.status(), refusal.type(), refusal.body());
            return Optional.empty();
        }
        return LiveAnswers.isLive(exchange) && answer.status() == OK
                ? Optional.of(LiveAnswers.fingerprint(answer.body()))
                : Optional.empty();
    }

    private void send(HttpExchange exchange, Answer answer, Turn turn)
            throws IOException, Refusal, InterruptedException {
        RULES.forEach(exchange::setHeader);
        Answers.forbidCachingAndSniffing(exchange);
        // The page offers only the changes and pages that are switched on.
        Serving now = serving.now().orElse(null);
        exchange.setHeader("X-Ottla-Writes", (now == null ? Writes.NONE : now.writes()).value());
        if (now != null && now.own().registry().isPresent()) {
            exchange.setHeader("X-Ottla-Schemas", "true");
        }
        if (now != null && hasLogins.getAsBoolean()) {
            Entrance entrance = now.entrance().orElseThrow().get();
            exchange.setHeader("X-Ottla-Logins", entrance.ways());
            if (answer.status() == Refusal.UNAUTHORIZED && exchange.header(PAGE_HEADER) == null) {
                entrance.askForLogin(exchange);
            }
        }
        turn.send(exchange, answer.body().length, () -> pass(exchange, answer));
    }

    private static void pass(HttpExchange exchange, Answer answer) throws IOException {
        if (LiveAnswers.isLive(exchange)) {
            // Without this header, an nginx proxy would hold the lines back until the answer ends.
            exchange.setHeader("X-Accel-Buffering", "no");
            exchange.beginParts(answer.status(), answer.type(), LiveAnswers.line(answer.body()), 0);
        } else if (answer.body().length > BodyQueue.SMALL_BYTES) {
            // Only a response in parts lets its turn wait until the client has read it.
            exchange.setHeader("Content-Length", String.valueOf(answer.body().length));
            exchange.beginParts(answer.status(), answer.type(), answer.body(), 0);
        } else {
            exchange.send(answer.status(), answer.type(), answer.body());
        }
    }

    private Answer answer(HttpExchange exchange, Turn turn) {
        try {
            guard.check(new Guard.Sender(
                    exchange.isProbe() ? "GET" : exchange.method(),
                    exchange.host(),
                    exchange.header("Origin"),
                    exchange.header("Sec-Fetch-Site"),
                    exchange.header("Sec-Fetch-Mode"),
                    exchange.header(Guard.OWN_HEADER)));
            return route(exchange, turn);
        } catch (Refusal e) {
            return Answer.error(e.status(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Answer.error(503, "the broker stops");
        } catch (RefusedLoginException e) {
            // The console's own broker accepts the password, so asking the user for another one would not help.
            return Answer.error(503, "another broker does not accept this user: " + e.getMessage());
        } catch (IOException e) {
            return Answer.error(503, "a broker does not respond: " + e.getMessage());
        } catch (Exception e) {
            LOG.error("A request to the console failed", e);
            return Answer.error(500, "the console failed; the broker's log says why");
        }
    }

    private Answer route(HttpExchange exchange, Turn turn) throws Exception {
        String path = exchange.uri().getRawPath();
        if (exchange.isProbe()) {
            Serving unused = serving();
            return new Answer(OK, "text/plain", new byte[0]);
        }
        boolean needsLogin = hasLogins.getAsBoolean() && !PageFile.isPublic(path, exchange.header("Accept"));
        Optional<byte[]> ofEntrance = needsLogin ? logInOrOut(exchange, path) : Optional.empty();
        if (ofEntrance.isPresent()) {
            return Answer.json(OK, ofEntrance.get());
        }
        turn.belongTo(needsLogin ? chargedUser(exchange) : Browser.address(exchange));
        if (needsLogin) {
            entrance().awaitToken(exchange);
        }
        if (LiveAnswers.isLive(exchange)) {
            turn.take();
            return Answer.json(OK, LiveAnswers.first(exchange, () -> api(exchange)));
        }
        if (path.startsWith(API)) {
            return Answer.json(OK, ask(exchange, path.substring(API.length()), turn));
        }
        if (needsLogin) {
            turn.take();
            Api unused = api(exchange);
        }
        // A file costs so little that it needs no turn. So the form loads during a flood of wrong passwords.
        PageFile file = PageFile.read(exchange.method(), path);
        return new Answer(OK, file.type(), file.content());
    }

    /** Returns empty for all other requests. */
    private Optional<byte[]> logInOrOut(HttpExchange exchange, String path) throws Refusal, IOException {
        if (!exchange.method().equals("POST") && !path.equals(Entrance.LOGOUT)) {
            return Optional.empty();
        }
        return switch (path) {
            case Entrance.LOGIN -> Optional.of(entrance().logIn(exchange));
            case Entrance.LOGOUT -> Optional.of(entrance().logOut(exchange));
            case SignOnRoutes.BEGIN -> Optional.of(entrance().beginSignOn(exchange));
            case SignOnRoutes.FINISH -> Optional.of(entrance().finishSignOn(exchange));
            default -> Optional.empty();
        };
    }

    /** Finds the user, and lets the port count the connection as this user's. Behind a proxy, all have one address. */
    private Sender chargedUser(HttpExchange exchange) throws Refusal, IOException {
        Sender user = entrance().userOf(exchange);
        // All tabs of a browser share one session, so the user of a page can change between two requests.
        String name = URLEncoder.encode(user.origin(), StandardCharsets.UTF_8);
        exchange.setHeader("X-Ottla-User", name);
        String ofPage = exchange.header("X-Ottla-User");
        if (ofPage != null && !ofPage.equals(name)) {
            throw new Refusal(Refusal.CONFLICT, "nothing was changed, because another user has logged in");
        }
        try {
            exchange.chargeTo(user);
        } catch (HttpRefusal e) {
            throw new Refusal(e.status(), e.getMessage());
        }
        return user;
    }

    private byte[] ask(HttpExchange exchange, String path, Turn turn) throws Exception {
        String query = exchange.uri().getRawQuery();
        return switch (exchange.method()) {
            case "GET", "HEAD" -> {
                turn.take();
                yield api(exchange).get(path, query);
            }
            case "POST" -> {
                Body body = Browser.body(exchange, turn);
                turn.take();
                yield api(exchange).post(path, query, body, Browser.caller(exchange));
            }
            default -> throw new Refusal(405, "only GET and POST are allowed");
        };
    }

    /** The API for a request. It is created for the first one, so that its classes are loaded only then. */
    private Api api(HttpExchange exchange) throws Refusal, IOException {
        if (hasLogins.getAsBoolean()) {
            return entrance().apiOf(exchange);
        }
        ClusterClient.Home known = serving().home();
        if (api.get() == null) {
            api.compareAndSet(null, newApi(known));
        }
        return api.get();
    }

    private Api newApi(ClusterClient.Home home) {
        Serving now = serving.now().orElseThrow();
        return new Api(home, now.own(), now.writes(), watches, clockMs, now.copies());
    }

    private Serving serving() throws Refusal, IOException {
        return serving.await().orElseThrow(() -> Refusal.unavailable("the broker is starting"));
    }

    private Entrance entrance() throws Refusal, IOException {
        return serving().entrance().orElseThrow().get();
    }

    /** Stops serving, without waiting for requests in progress. */
    @Override
    public void close() {
        server.close();
        watches.shutdownNow();
    }
}
