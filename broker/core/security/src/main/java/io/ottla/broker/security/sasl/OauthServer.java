package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.oauth.TokenResult;
import io.ottla.broker.security.oauth.TokenUsers;
import io.ottla.broker.text.LogText;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The server's side of one login by OAUTHBEARER (RFC 7628). The client sends a token, which names the user. {@link
 * TokenUsers} checks it.
 *
 * <pre>
 *   token ──valid──► LoggedIn
 *     └────invalid──► Challenge with the status ──any answer──► Refused
 * </pre>
 */
final class OauthServer implements SaslServer {
    private static final byte[] NO_MESSAGE = {};
    private static final byte[] INVALID = "{\"status\":\"invalid_token\"}".getBytes(UTF_8);

    /**
     * The shortest session, even if the token expires sooner. A session of 0 ms would never end. With 1 ms, clients
     * would log in all the time.
     */
    private static final long LIFE_MS_MIN = 1_000;

    private static final String SEPARATOR = "\1";
    private static final String TOKEN = "auth=Bearer ";

    private final TokenUsers users;
    private final LongSupplier clockMs;
    private Optional<Step.Refused> refusal = Optional.empty();

    /** @param clockMs the time of day, which tokens refer to */
    OauthServer(TokenUsers users, LongSupplier clockMs) {
        this.users = users;
        this.clockMs = clockMs;
    }

    /**
     * @param message {@code n,[a=user],^auth=Bearer token^[key=value^...]^}, where {@code ^} is the byte 1. The pairs
     *     after the token are extensions, which have no meaning here
     */
    @Override
    public Step step(byte[] message) {
        if (refusal.isPresent()) {
            return refusal.get();
        }
        String text = new String(message, UTF_8);
        int headerEnd = text.indexOf(SEPARATOR);
        String header = headerEnd < 0 ? "" : text.substring(0, headerEnd);
        Optional<String> token = token(text.substring(headerEnd + 1));
        boolean isForItself = header.equals("n,,");
        if (token.isEmpty() || !(isForItself || (header.startsWith("n,a=") && header.endsWith(",")))) {
            return new Step.Refused("Authentication failed: this is no message of OAUTHBEARER");
        }
        long nowMs = clockMs.getAsLong();
        return switch (users.check(token.get(), nowMs)) {
            case TokenResult.Valid valid ->
                isForItself || header.equals("n,a=" + ScramMessages.escaped(valid.user()) + ",")
                        ? loggedIn(valid, nowMs)
                        : refuse("a user can act only for itself", "its token is for " + LogText.quoted(valid.user()));
            case TokenResult.Invalid invalid -> refuse("the token is not accepted: " + invalid.why(), invalid.detail());
        };
    }

    private static Step loggedIn(TokenResult.Valid token, long nowMs) {
        long lifeMs = Math.max(LIFE_MS_MIN, token.expiresMs() - nowMs);
        return new Step.LoggedIn(token.user(), NO_MESSAGE, lifeMs, false, token.groups());
    }

    private static Optional<String> token(String pairs) {
        if (!pairs.endsWith(SEPARATOR + SEPARATOR)) {
            return Optional.empty();
        }
        for (String pair : pairs.split(SEPARATOR, -1)) {
            if (pair.regionMatches(true, 0, TOKEN, 0, TOKEN.length())) {
                return Optional.of(pair.substring(TOKEN.length()).strip());
            }
        }
        return Optional.empty();
    }

    /**
     * Sends the status {@code invalid_token} as a challenge. As RFC 7628 demands, the login fails only after the client
     * has answered the challenge.
     */
    private Step refuse(String why, String detail) {
        refusal = Optional.of(new Step.Refused("Authentication failed: " + why, why + "; " + detail));
        return new Step.Challenge(INVALID);
    }
}
