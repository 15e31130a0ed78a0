package io.ottla.broker.console.session;

import io.ottla.broker.console.request.Refusal;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.ScramCredential;
import io.ottla.controller.image.SecurityImage.ScramUser;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The open sessions, each with a random token. A session ends by a logout, by idle time, by age, when its user's
 * SCRAM credentials change, and when the OpenID provider gives it no more tokens. Any thread may use this class.
 */
public final class Sessions {
    static final long IDLE_MS = 30 * 60_000L;
    static final long AGE_MS_MAX = 12 * 60 * 60_000L;
    static final int OF_USER_MAX = 50;
    static final int TOTAL_MAX = 2_000;

    /** For the passwords and tokens of all sessions. */
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

    private static final int TOKEN_BYTES = 32;
    private static final List<Byte> SCRAM_MECHANISMS = List.of((byte) 1, (byte) 2);

    private final SecureRandom random = new SecureRandom();
    private final Map<String, Kept> byToken = new ConcurrentHashMap<>();
    private final Supplier<SecurityImage> security;
    private final LongSupplier clockMs;
    private final long bytesMax;

    /**
     * A browser's login.
     *
     * @param scram the user's stored credentials before the login
     */
    public record Session(String token, String user, SessionLogin login, List<ScramCredential> scram) {
        /** Leaves out the secrets. */
        @Override
        public String toString() {
            return "a session of " + user;
        }
    }

    private record Kept(Session session, long begunAtMs, long usedAtMs) {}

    /** @param security returns the cluster's current users */
    public Sessions(Supplier<SecurityImage> security, LongSupplier clockMs) {
        this(security, clockMs, BYTES_MAX);
    }

    Sessions(Supplier<SecurityImage> security, LongSupplier clockMs, long bytesMax) {
        this.bytesMax = bytesMax;
        this.security = security;
        this.clockMs = clockMs;
    }

    /** Makes a session for {@link #begin}. Called before the password is checked, so that no later change is missed. */
    public Session prepare(String user, SessionLogin login) {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        return new Session(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes), user, login, scramOf(user));
    }

    /**
     * Begins a session. At a limit, it replaces the least recently used session of the same user. When all
     * sessions take too much memory, the user who takes most loses a session.
     *
     * @throws Refusal when other users have all the sessions
     */
    public void begin(Session session) throws Refusal {
        dropEnded();
        long nowMs = clockMs.getAsLong();
        byToken.put(session.token(), new Kept(session, nowMs, nowMs));
        List<Kept> earlier = byToken.values().stream()
                .filter(kept -> kept.session().user().equals(session.user())
                        && !kept.session().equals(session))
                .sorted(Comparator.comparingLong(Kept::usedAtMs))
                .toList();
        boolean isFull = byToken.size() > TOTAL_MAX;
        if (isFull && earlier.isEmpty()) {
            end(session);
            throw Refusal.unavailable("the console has its limit of " + TOTAL_MAX + " sessions: try again later");
        }
        earlier.stream()
                .limit(Math.max(isFull ? 1 : 0, earlier.size() + 1 - OF_USER_MAX))
                .forEach(kept -> end(kept.session()));
        while (bytesOf(byToken.values()) > bytesMax) {
            byToken.values().stream()
                    .collect(Collectors.groupingBy(kept -> kept.session().user()))
                    .values()
                    .stream()
                    .max(Comparator.comparingLong(Sessions::bytesOf))
                    .map(ofUser -> Collections.min(ofUser, Comparator.comparingLong(Kept::usedAtMs)))
                    .ifPresent(kept -> end(kept.session()));
        }
    }

    private static long bytesOf(Collection<Kept> sessions) {
        return sessions.stream()
                .mapToLong(kept -> kept.session().login().heapBytes())
                .sum();
    }

    /** Returns the session of a token unless it has ended, and notes that it is in use. */
    public Optional<Session> use(String token) {
        long nowMs = clockMs.getAsLong();
        return Optional.ofNullable(byToken.computeIfPresent(
                        token,
                        (unused, kept) ->
                                hasEnded(kept, nowMs) ? null : new Kept(kept.session(), kept.begunAtMs(), nowMs)))
                .map(Kept::session);
    }

    public void end(Session session) {
        byToken.remove(session.token());
    }

    /** Forgets the sessions that have ended, with their passwords and tokens. */
    public void dropEnded() {
        long nowMs = clockMs.getAsLong();
        byToken.values().removeIf(kept -> hasEnded(kept, nowMs));
    }

    int size() {
        return byToken.size();
    }

    /** The times seem to be in the future if the clock was set back. */
    private boolean hasEnded(Kept kept, long nowMs) {
        return Math.abs(nowMs - kept.usedAtMs()) >= IDLE_MS
                || Math.abs(nowMs - kept.begunAtMs()) >= AGE_MS_MAX
                || kept.session().login().hasEnded()
                || !kept.session().scram().equals(scramOf(kept.session().user()));
    }

    private List<ScramCredential> scramOf(String user) {
        SecurityImage now = security.get();
        return SCRAM_MECHANISMS.stream()
                .map(mechanism -> now.scram().get(new ScramUser(mechanism, user)))
                .filter(Objects::nonNull)
                .toList();
    }
}
