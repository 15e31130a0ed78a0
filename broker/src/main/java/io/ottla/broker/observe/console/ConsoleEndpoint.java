package io.ottla.broker.observe.console;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.observe.console.action.Writes;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.observe.console.request.Weight;
import io.ottla.broker.observe.console.secure.HttpsListener;
import io.ottla.broker.observe.console.secure.PasswordLogins;
import io.ottla.broker.observe.console.secure.Users;
import io.ottla.broker.observe.lag.OwnQueues;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.SaslSettings;
import io.ottla.controller.image.SecurityImage;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the console over HTTP or HTTPS: web pages about this broker and its cluster. Each request has its own thread.
 *
 * <p>The console takes on the TLS and the logins of a listener for clients. With logins, every request needs the name
 * and password of a user, and each user has an {@link Api} of its own.
 *
 * <p>The port is opened before the broker writes anything. If the port is in use, the start fails. Until
 * {@link #serve}, the API answers that the broker is starting.
 */
public final class ConsoleEndpoint implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleEndpoint.class);
    private static final int DEFAULT_BACKLOG = 0;
    private static final int NO_BODY = -1;
    private static final int UNKNOWN_LENGTH = 0;
    private static final int OK = 200;
    private static final String API = "/api/";

    /**
     * Under this prefix, the console keeps the answer open. It sends the same JSON as under {@link #API}, on one line.
     * Whenever the JSON changes, it is sent again on another line.
     */
    private static final String LIVE = "/live/";

    /**
     * A live answer ends after this time, and the page asks again. Browsers open only a few connections to a server. If
     * many pages are open, some have to wait until the answer to another page ends.
     */
    private static final long LIVE_MS = 15_000;

    /** The most live answers at a time. Further ones end after the first line. */
    private static final int LIVE_MAX = 500;

    private static final long PATIENCE_S = 10;

    private static final String SCRIPT = "text/javascript; charset=utf-8";

    /** The files of the page, with their types. */
    private static final Map<String, String> FILES = Map.ofEntries(
            Map.entry("/console.html", "text/html; charset=utf-8"),
            Map.entry("/console.css", "text/css; charset=utf-8"),
            Map.entry("/elements.js", SCRIPT),
            Map.entry("/words.js", SCRIPT),
            Map.entry("/requests.js", SCRIPT),
            Map.entry("/dialog.js", SCRIPT),
            Map.entry("/actions.js", SCRIPT),
            Map.entry("/pages.js", SCRIPT),
            Map.entry("/cluster.js", SCRIPT),
            Map.entry("/hot.js", SCRIPT),
            Map.entry("/payload.js", SCRIPT),
            Map.entry("/sending.js", SCRIPT),
            Map.entry("/topic.js", SCRIPT),
            Map.entry("/group.js", SCRIPT),
            Map.entry("/console.js", SCRIPT));

    /**
     * Headers that restrict the browser. It runs only the console's own scripts, sends requests only to the console, and
     * shows the console in no other page.
     */
    private static final Map<String, String> RULES = Map.of(
            "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:;"
                            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options", "nosniff",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Referrer-Policy", "no-referrer",
            "Cache-Control", "no-store");

    private final HttpServer server;
    private final Guard guard;
    private final Metrics metrics;
    private final LongSupplier clockMs;
    private final Optional<TlsSockets> tls;
    private final Optional<SaslSettings> logins;
    private final ExecutorService threads;
    private final Semaphore weights = new Semaphore(Weight.TOTAL);
    private final Semaphore liveAnswers = new Semaphore(LIVE_MAX);
    private final AtomicReference<ClusterClient.Home> home = new AtomicReference<>();

    /** Set before {@link #home}. */
    private final AtomicReference<Api.OwnFacts> own = new AtomicReference<>();

    /** Set before {@link #home}. */
    private final AtomicReference<Writes> writes = new AtomicReference<>(Writes.NONE);

    /** The API for all viewers of a broker without logins. */
    private final AtomicReference<Api> api = new AtomicReference<>();

    /** The APIs of the users of a broker with logins. Set before {@link #home}. */
    private final AtomicReference<Users<Api>> users = new AtomicReference<>();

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
            Set<String> names,
            Metrics metrics,
            LongSupplier clockMs,
            Optional<TlsEndpoint> tls,
            Optional<SaslSettings> logins)
            throws IOException {
        this.guard = new Guard(names);
        this.metrics = metrics;
        this.clockMs = clockMs;
        this.logins = logins;
        // Classes for TLS are named only in this branch, so that they are not loaded without it.
        if (tls.isPresent()) {
            TlsSockets sockets = new TlsSockets(tls.get());
            this.tls = Optional.of(sockets);
            this.threads = HttpsListener.threads();
            this.server = HttpsListener.open(address, sockets);
        } else {
            this.tls = Optional.empty();
            this.threads = Executors.newVirtualThreadPerTaskExecutor();
            this.server = HttpServer.create(address, DEFAULT_BACKLOG);
        }
    }

    /**
     * Starts to listen.
     *
     * @param address port 0 for any free port
     * @param names the names, in lower case, by which browsers may reach the console
     * @param tls the encryption of the listener that the console uses; empty if it has none
     * @param logins the logins of this listener; empty if it has none
     * @throws IOException when the console cannot listen there
     */
    public static ConsoleEndpoint open(
            InetSocketAddress address,
            Set<String> names,
            Metrics metrics,
            LongSupplier clockMs,
            Optional<TlsEndpoint> tls,
            Optional<SaslSettings> logins)
            throws IOException {
        ConsoleEndpoint endpoint;
        try {
            endpoint = new ConsoleEndpoint(address, names, metrics, clockMs, tls, logins);
        } catch (IOException e) {
            throw new IOException(
                    "the console cannot be served at " + address.getHostString() + ":" + address.getPort() + ": "
                            + e.getMessage(),
                    e);
        }
        endpoint.start();
        return endpoint;
    }

    private void start() {
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
        if (logins.isPresent() && tls.isEmpty() && !address().getAddress().isLoopbackAddress()) {
            LOG.warn("Browsers send passwords to the console in the clear. Use a listener with SASL_SSL, or let"
                    + " ottla.console.listener begin with localhost and reach it through a tunnel");
        }
    }

    /** The address that the console listens on. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    /**
     * Lets the console answer requests about the cluster. Called when the broker lets clients in.
     *
     * @param listener the local address of the listener that the console uses
     * @param security returns the cluster's current users
     */
    public void serve(
            int brokerId,
            InetSocketAddress listener,
            Supplier<SecurityImage> security,
            Findings.Source found,
            OwnQueues led,
            Writes allowed) {
        own.set(new Api.OwnFacts(metrics, found, led));
        writes.set(allowed);
        if (allowed == Writes.ALL && logins.isEmpty() && !address().getAddress().isLoopbackAddress()) {
            LOG.warn(
                    "Anyone who reaches the console can change settings and offsets. Use a listener with logins, or let"
                            + " ottla.console.listener begin with localhost");
        }
        ClusterClient.Home known = new ClusterClient.Home(brokerId, listener, new LongAdder(), tls);
        if (logins.isPresent()) {
            users.set(new Users<>(new PasswordLogins(logins.get(), security), new UserApis(known), clockMs));
        }
        home.set(known);
    }

    /** Logs in to the broker, and makes the APIs of users. */
    private final class UserApis implements Users.Broker<Api> {
        private final ClusterClient.Home known;

        UserApis(ClusterClient.Home known) {
            this.known = known;
        }

        @Override
        public void check(ClientLogin login) throws IOException {
            BrokerConnection.toHome(known.as(login), ClusterClient.ANSWER_TIMEOUT_MS)
                    .close();
        }

        @Override
        public Api create(ClientLogin login) {
            return new Api(known.as(login), own.get(), writes.get(), threads, clockMs);
        }

        @Override
        public boolean isRefused(Api api) {
            return api.isLoginRefused();
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getRawPath();
        int weight = Weight.of(exchange.getRequestMethod(), path).units();
        try (exchange) {
            if (!weights.tryAcquire(weight, PATIENCE_S, TimeUnit.SECONDS)) {
                send(exchange, Answer.error(503, "too many others use the console: try again"));
                return;
            }
            Answer answer;
            try {
                answer = answer(exchange);
                send(exchange, answer);
            } finally {
                weights.release(weight);
            }
            if (exchange.getRequestMethod().equals("POST")) {
                Browser.discardBody(exchange);
            } else if (isLive(exchange) && answer.status() == OK && liveAnswers.tryAcquire()) {
                try {
                    sendChanges(exchange, path.substring(LIVE.length()), answer.body());
                } finally {
                    liveAnswers.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isLive(HttpExchange exchange) {
        return exchange.getRequestMethod().equals("GET")
                && exchange.getRequestURI().getRawPath().startsWith(LIVE);
    }

    private void send(HttpExchange exchange, Answer answer) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        RULES.forEach(headers::set);
        // The page offers only the changes that are switched on.
        headers.set("X-Ottla-Writes", writes.get().value());
        headers.set("Content-Type", answer.type());
        if (answer.status() == Refusal.UNAUTHORIZED) {
            // The browser then asks the user for a name and a password.
            headers.set("WWW-Authenticate", "Basic realm=\"Ottla\", charset=\"UTF-8\"");
        }
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(answer.status(), NO_BODY);
        } else if (isLive(exchange)) {
            // Without this header, an nginx proxy would hold the lines back until the answer ends.
            headers.set("X-Accel-Buffering", "no");
            exchange.sendResponseHeaders(answer.status(), UNKNOWN_LENGTH);
            Browser.sendLine(exchange, answer.body());
        } else {
            exchange.sendResponseHeaders(answer.status(), answer.body().length);
            exchange.getResponseBody().write(answer.body());
            // Closing the exchange would first wait for the rest of the request.
            exchange.getResponseBody().flush();
        }
    }

    /**
     * Sends the JSON again whenever it changes. Returns after an error. The page then asks again, and gets the error as
     * an answer.
     */
    private void sendChanges(HttpExchange exchange, String path, byte[] first) throws InterruptedException {
        long endMs = clockMs.getAsLong() + LIVE_MS;
        byte[] sent = first;
        try {
            while (clockMs.getAsLong() < endMs) {
                api(exchange).awaitNext();
                byte[] next = renewed(exchange, path);
                if (!Arrays.equals(next, sent)) {
                    Browser.sendLine(exchange, next);
                    sent = next;
                }
            }
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            LOG.debug("A live answer ends early", e);
        }
    }

    /** Returns the present answer for an open page. The call counts as a request in progress. */
    private byte[] renewed(HttpExchange exchange, String path) throws Exception {
        if (!weights.tryAcquire(PATIENCE_S, TimeUnit.SECONDS)) {
            throw Refusal.unavailable("too many others use the console: try again");
        }
        try {
            return api(exchange).get(path, exchange.getRequestURI().getRawQuery());
        } finally {
            weights.release();
        }
    }

    private Answer answer(HttpExchange exchange) {
        try {
            Headers headers = exchange.getRequestHeaders();
            guard.check(new Guard.Sender(
                    exchange.getRequestMethod(),
                    headers.getFirst("Host"),
                    headers.getFirst("Origin"),
                    headers.getFirst("Sec-Fetch-Site"),
                    headers.getFirst("Sec-Fetch-Mode"),
                    headers.getFirst(Guard.OWN_HEADER)));
            if (logins.isPresent()) {
                // Files need a login, too. So the browser asks for the password before the page is there.
                Api unused = apiOfUser(exchange);
            }
            String path = exchange.getRequestURI().getRawPath();
            if (isLive(exchange)) {
                return Answer.json(OK, live(exchange, path));
            }
            return path.startsWith(API)
                    ? Answer.json(OK, ask(exchange, path.substring(API.length())))
                    : file(exchange, path);
        } catch (Refusal e) {
            return Answer.error(e.status(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Answer.error(503, "the broker stops");
        } catch (RefusedLoginException e) {
            // The console's own broker accepts the password, so asking the user for another one would not help.
            return Answer.error(503, "another broker does not accept this user: " + e.getMessage());
        } catch (IOException e) {
            return Answer.error(503, "a broker does not answer: " + e.getMessage());
        } catch (Exception e) {
            LOG.error("A request to the console failed", e);
            return Answer.error(500, "the console failed; the broker's log says why");
        }
    }

    private byte[] live(HttpExchange exchange, String path) throws Exception {
        if (Weight.of("GET", path) != Weight.PAGE) {
            throw new Refusal(400, "hot keys and messages are not sent live: ask for them under " + API);
        }
        return api(exchange)
                .get(path.substring(LIVE.length()), exchange.getRequestURI().getRawQuery());
    }

    private byte[] ask(HttpExchange exchange, String path) throws Exception {
        String query = exchange.getRequestURI().getRawQuery();
        return switch (exchange.getRequestMethod()) {
            case "GET", "HEAD" -> api(exchange).get(path, query);
            case "POST" ->
                api(exchange).post(path, query, Browser.body(exchange)).toBytes();
            default -> throw new Refusal(405, "only GET and POST are answered");
        };
    }

    /** The API for a request. It is created for the first one, so that its classes are loaded only then. */
    private Api api(HttpExchange exchange) throws Refusal, IOException {
        if (logins.isPresent()) {
            return apiOfUser(exchange);
        }
        ClusterClient.Home known = home();
        if (api.get() == null) {
            api.compareAndSet(null, new Api(known, own.get(), writes.get(), threads, clockMs));
        }
        return api.get();
    }

    private ClusterClient.Home home() throws Refusal {
        ClusterClient.Home known = home.get();
        if (known == null) {
            throw Refusal.unavailable("the broker is starting");
        }
        return known;
    }

    private Api apiOfUser(HttpExchange exchange) throws Refusal, IOException {
        String authorization = exchange.getRequestHeaders().getFirst("Authorization");
        if (authorization == null) {
            throw new Refusal(Refusal.UNAUTHORIZED, "log in with the name and password of a user of the brokers");
        }
        ClusterClient.Home unused = home();
        try {
            return users.get().find(authorization).orElseThrow(Refusal::wrongLogin);
        } catch (Users.TooManyUsersException e) {
            throw Refusal.unavailable("too many others use the console: try again");
        }
    }

    private static Answer file(HttpExchange exchange, String path) throws IOException, Refusal {
        String method = exchange.getRequestMethod();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            throw new Refusal(405, "only GET is answered here");
        }
        String name = path.equals("/") ? "/console.html" : path;
        String type = FILES.get(name);
        if (type == null) {
            throw Refusal.notFound("there is no such page");
        }
        try (InputStream file = ConsoleEndpoint.class.getResourceAsStream(name.substring(1))) {
            return new Answer(OK, type, file.readAllBytes());
        }
    }

    /** Stops serving, without waiting for requests in progress. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
