package io.ottla.broker.console.oidc;

import io.ottla.broker.console.request.Refusal;
import io.ottla.controller.configdef.Secret;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The tokens of one session. A request in the last quarter of a token's life renews the token in the background. Only a
 * request that finds the token expired waits for the provider.
 *
 * <pre>
 *  valid ── the provider renews the token ──────────► valid
 *  valid ── the provider does not respond ──────────► valid until the token expires, then unavailable
 *  unavailable ── the provider renews the token ────► valid
 *  any ── the provider refuses the refresh token ───► ended
 *  valid ── expires without a refresh token ────────► ended
 * </pre>
 *
 * <p>Any thread that may wait can use this class.
 */
public final class Grant {
    /** The shortest time between two renewals, also after a failure. */
    static final long PAUSE_MS = 2_000;

    /** A token with less life than this could expire before a request has logged in to all brokers. */
    private static final long MARGIN_MS = 2_000;

    private final Renewer renewer;
    private final Executor background;
    private final LongSupplier clockMs;

    /** One renewal runs at a time, since a provider may end a session whose refresh token is used twice. */
    private final AtomicReference<CompletableFuture<Void>> running = new AtomicReference<>();

    private volatile State state;

    @FunctionalInterface
    interface Renewer {
        Tokens renew(Tokens before) throws ProviderException;
    }

    /** @param failure that of the last renewal; null if it has succeeded */
    private record State(Tokens tokens, long renewAtMs, ProviderException failure) {}

    Grant(Tokens tokens, Renewer renewer, Executor background, LongSupplier clockMs) {
        this.renewer = renewer;
        this.background = background;
        this.clockMs = clockMs;
        this.state = fresh(tokens);
    }

    /** Returns the token for the brokers. */
    public String token() throws Refusal {
        if (isDue()) {
            CompletableFuture<Void> renewal = renewal();
            if (clockMs.getAsLong() >= state.tokens().expiresMs() - MARGIN_MS) {
                renewal.join();
            }
        }
        if (hasEnded()) {
            throw new Refusal(Refusal.UNAUTHORIZED, "the session has ended at the OpenID provider: log in again");
        }
        State now = state;
        if (now.failure() != null && isExpired(now)) {
            throw Refusal.unavailable(
                    "your token cannot be renewed, since " + now.failure().getMessage());
        }
        return now.tokens().bearer().value();
    }

    /** Does not ask the provider. */
    public boolean hasEnded() {
        State now = state;
        return now.tokens().refresh().isSet()
                ? now.failure() != null && now.failure().isLasting()
                : isExpired(now);
    }

    /** Tokens are ASCII, and so take one byte for a character. */
    public long heapBytes() {
        Tokens now = tokens();
        return Stream.of(now.bearer(), now.refresh(), now.id())
                .filter(Secret::isSet)
                .mapToLong(token -> token.value().length())
                .sum();
    }

    Tokens tokens() {
        return state.tokens();
    }

    private boolean isExpired(State now) {
        return clockMs.getAsLong() >= now.tokens().expiresMs();
    }

    private boolean isDue() {
        State now = state;
        return now.tokens().refresh().isSet() && !hasEnded() && clockMs.getAsLong() >= now.renewAtMs();
    }

    /** Begins a renewal, or returns the renewal that runs. */
    private CompletableFuture<Void> renewal() {
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> other = running.compareAndExchange(null, own);
        if (other != null) {
            return other;
        }
        background.execute(() -> {
            try {
                renewIfDue();
            } finally {
                running.set(null);
                own.complete(null);
            }
        });
        return own;
    }

    private void renewIfDue() {
        if (!isDue()) {
            return;
        }
        Tokens before = state.tokens();
        try {
            state = fresh(renewer.renew(before));
        } catch (ProviderException e) {
            state = new State(before, clockMs.getAsLong() + PAUSE_MS, e);
        }
    }

    private State fresh(Tokens tokens) {
        long nowMs = clockMs.getAsLong();
        return new State(tokens, nowMs + Math.max(PAUSE_MS, (tokens.expiresMs() - nowMs) / 4 * 3), null);
    }
}
