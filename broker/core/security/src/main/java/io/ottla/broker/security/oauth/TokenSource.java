package io.ottla.broker.security.oauth;

import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a valid token for this node's logins at other nodes. The first login asks for a token. After that, a timer
 * replaces the token before it expires. Thread-safe.
 */
public final class TokenSource {
    private static final Logger LOG = LoggerFactory.getLogger(TokenSource.class);

    /** Threads that may block. The JVM's common pool is not used, since all of its threads may be busy. */
    private static final Executor BACKGROUND =
            task -> Thread.ofVirtual().name("ottla-own-token").start(task);

    private final Issuer issuer;
    private final TokenTimes times;
    private final LongSupplier clockMs;
    private final Timer timer;
    private final Random random = new Random();

    /** Identifies the timer that renews the token; null while there is none. */
    private final AtomicReference<Object> renewal = new AtomicReference<>();

    private final SharedAttempt attempt = new SharedAttempt();

    private volatile TokenState state = TokenState.NEW;

    /** The cause of the last failure; empty after a success. Used only within {@link #attempt}. */
    private String failure = "";

    /** Gives this node a new token. May take long. */
    @FunctionalInterface
    interface Issuer {
        /**
         * The highest number of bytes of an issuer's answer or a token file. A longer token would be useless, since
         * other nodes refuse larger login requests by default ({@code sasl.server.max.receive.size}).
         */
        int BYTES_MAX = 512 << 10;

        OwnToken ask() throws NoTokenException;
    }

    /** Runs tasks later, on threads that may block. */
    @FunctionalInterface
    interface Timer {
        void run(long delayMs, Runnable task);
    }

    /** @param clockMs the time of day, which tokens refer to */
    TokenSource(Issuer issuer, TokenTimes times, LongSupplier clockMs, Timer timer) {
        this.issuer = issuer;
        this.times = times;
        this.clockMs = clockMs;
        this.timer = timer;
    }

    /** Creates a source. The first login connects to the issuer or reads the file. */
    public static TokenSource of(OwnTokenSettings settings) {
        Timer timer = (delayMs, task) -> CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, BACKGROUND)
                .execute(task);
        return settings.client().isPresent()
                ? new TokenSource(
                        new TokenEndpoint(settings, settings.client().get()),
                        settings.times(),
                        System::currentTimeMillis,
                        timer)
                : new TokenSource(
                        new TokenFile(settings), settings.times().forFile(), System::currentTimeMillis, timer);
    }

    /** The current token; empty if there is no valid one. Does not block. */
    public Optional<String> current() {
        return state.validToken(clockMs.getAsLong()).map(OwnToken::text);
    }

    /**
     * Returns the current token. If no token is valid, asks the issuer for one and waits for the answer. If the issuer
     * gives none, returns empty. The next calls then return empty at once, until a pause has passed. Called on virtual
     * threads only.
     */
    public Optional<String> await() {
        if (current().isEmpty()) {
            renew();
        }
        Object own = new Object();
        if (renewal.compareAndSet(null, own)) {
            renewLater(new WeakReference<>(this), own, untilNextMs(), timer);
        }
        return current();
    }

    /** Stops asking for tokens, until the next login. */
    public void stop() {
        renewal.set(null);
    }

    /**
     * Renews the token again and again until the source is stopped. A login during the stop may start a new timer. The
     * weak reference ends that timer when nothing else uses the source.
     */
    private static void renewLater(WeakReference<TokenSource> source, Object own, long delayMs, Timer timer) {
        timer.run(delayMs, () -> {
            TokenSource used = source.get();
            if (used != null && used.renewal.get() == own) {
                used.renew();
                renewLater(source, own, used.untilNextMs(), timer);
            }
        });
    }

    private long untilNextMs() {
        return Math.max(1, state.nextMs() - clockMs.getAsLong());
    }

    /** Asks for a token if that is due, or waits for another thread that does. */
    private void renew() {
        attempt.run(() -> {
            if (state.isDue(clockMs.getAsLong())) {
                ask();
            }
        });
    }

    private void ask() {
        try {
            OwnToken next = issuer.ask();
            long nowMs = clockMs.getAsLong();
            if (nowMs >= next.expiresMs()) {
                throw new NoTokenException("the token from sasl.oauthbearer.token.endpoint.url has expired already,"
                        + " or the clock of this machine is wrong");
            }
            state = state.received(next, times, nowMs, random.nextDouble());
            if (!failure.isEmpty()) {
                LOG.info("This node has a token for its logins at other nodes again");
            }
            failure = "";
        } catch (NoTokenException e) {
            state = state.failed(times, clockMs.getAsLong());
            if (!failure.equals(e.getMessage())) {
                LOG.warn("This node gets no token for its logins at other nodes, and tries again: {}", e.getMessage());
            }
            failure = e.getMessage();
        }
    }
}
