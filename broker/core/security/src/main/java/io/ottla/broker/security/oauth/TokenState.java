package io.ottla.broker.security.oauth;

import java.util.Optional;

/**
 * The token with which this node logs in to other nodes, and the time to ask for the next one. Immutable.
 *
 * @param token the last token, which may have expired; empty before the first one
 * @param failures the number of failures since the last token
 * @param askedMs when the last request for a token succeeded or failed
 * @param nextMs when to ask for the next token
 */
record TokenState(Optional<OwnToken> token, int failures, long askedMs, long nextMs) {
    /** The state before the first request for a token. That request is due at once. */
    static final TokenState NEW = new TokenState(Optional.empty(), 0, 0, 0);

    Optional<OwnToken> validToken(long nowMs) {
        return token.filter(known -> nowMs < known.expiresMs());
    }

    /**
     * True if the next token is to be requested now. An expired token is replaced at once, except in the pause after a
     * failure. This pause ends early if the clock is set back.
     */
    boolean isDue(long nowMs) {
        boolean isPaused = failures > 0 && nowMs >= askedMs;
        return nowMs >= nextMs || (!isPaused && validToken(nowMs).isEmpty());
    }

    /** @param random the share of {@link TokenTimes#jitter} that delays the next request, from 0 to 1 */
    TokenState received(OwnToken next, TokenTimes times, long nowMs, double random) {
        return new TokenState(
                Optional.of(next), 0, nowMs, nowMs + times.afterTokenMs(Math.max(0, next.expiresMs() - nowMs), random));
    }

    /** The token from before stays in use until it expires. */
    TokenState failed(TokenTimes times, long nowMs) {
        return new TokenState(token, failures + 1, nowMs, nowMs + times.afterFailureMs(failures + 1));
    }
}
