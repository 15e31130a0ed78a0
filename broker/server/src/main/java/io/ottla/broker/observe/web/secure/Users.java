package io.ottla.broker.observe.web.secure;

import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.security.sasl.SaslMechanism;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The users whose logins the broker has accepted lately. Each has a {@code T} of its own, which belongs to a name and a
 * password together. A refused login is not kept. Any thread may use this class.
 *
 * @param <T> what the server keeps for a user
 */
public final class Users<T> {
    /**
     * A user with an open page sends requests more often than this. Such a user is not forgotten for another one.
     * Otherwise too many users would push each other out at each request, and each request would need a login and new facts.
     */
    static final long IN_USE_MS = 10_000;

    /**
     * The time after which the server logs in again. A changed password so holds within a minute, even if the broker
     * takes some seconds to answer.
     */
    static final long CHECKED_MS = 40_000;

    private static final int SECRET_BYTES = 32;
    private static final String HASH = "HmacSHA256";

    private final PasswordLogins logins;
    private final Broker<T> broker;
    private final LongSupplier clockMs;
    private final int usersMax;
    private final SecretKeySpec secret;

    /** By the hash of name and password, so that a comparison tells nothing about a password. */
    private final Map<String, User<T>> known = new ConcurrentHashMap<>();

    /** Logs in to the broker, and makes what the server keeps for a user. */
    public interface Broker<T> {
        /**
         * Logs in once.
         *
         * @throws RefusedLoginException when the broker refuses the login
         * @throws IOException when the broker does not answer
         */
        void check(ClientLogin login) throws IOException;

        T create(ClientLogin login);

        /** True if the broker has refused a later login of this user, who is then forgotten. */
        boolean isRefused(T user);
    }

    private record User<T>(SaslMechanism mechanism, T value, long checkedAtMs, long usedAtMs) {
        User<T> usedAt(long nowMs) {
            return new User<>(mechanism, value, checkedAtMs, nowMs);
        }
    }

    /** The highest number of others use the server at the moment. */
    public static final class TooManyUsersException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /**
     * @param usersMax the highest number of users at a time. The one who has been away for longest is forgotten first.
     *     Users who log in at the same moment may exceed the number until the next login
     */
    public Users(PasswordLogins logins, Broker<T> broker, LongSupplier clockMs, int usersMax) {
        this.usersMax = usersMax;
        this.logins = logins;
        this.broker = broker;
        this.clockMs = clockMs;
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        this.secret = new SecretKeySpec(bytes, HASH);
    }

    /**
     * Finds the user of a request. Logs in to the broker if that was not done lately.
     *
     * @param authorization the header of the request; null if it has none
     * @return empty if the header has no name and password, or if the broker refuses them
     * @throws IOException when the broker does not answer
     * @throws TooManyUsersException when the login is right, but there are too many other users
     */
    public Optional<T> find(String authorization) throws IOException, TooManyUsersException {
        Optional<Credentials> credentials = BasicCredentials.read(authorization);
        if (credentials.isEmpty()) {
            return Optional.empty();
        }
        String key = hash(credentials.get());
        long nowMs = clockMs.getAsLong();
        User<T> user = known.computeIfPresent(
                key, (unused, found) -> broker.isRefused(found.value()) ? null : found.usedAt(nowMs));
        // The last login seems to be in the future if the clock was set back.
        if (user != null && Math.abs(nowMs - user.checkedAtMs()) < CHECKED_MS) {
            return Optional.of(user.value());
        }
        return logIn(credentials.get(), key, nowMs);
    }

    /** Like {@link #find}, but always logs in to the broker. So a password that has just been changed is refused. */
    public Optional<T> logIn(String authorization) throws IOException, TooManyUsersException {
        Optional<Credentials> credentials = BasicCredentials.read(authorization);
        return credentials.isEmpty()
                ? Optional.empty()
                : logIn(credentials.get(), hash(credentials.get()), clockMs.getAsLong());
    }

    /** Returns the user's name if the broker has accepted this login before. Does not ask the broker. */
    public Optional<String> nameIfKnown(String authorization) {
        return BasicCredentials.read(authorization)
                .filter(credentials -> known.containsKey(hash(credentials)))
                .map(Credentials::user);
    }

    /** Forgets the users who have sent no request for this long, with their passwords. */
    public void forgetUnusedFor(long unusedMs) {
        long nowMs = clockMs.getAsLong();
        known.values().removeIf(user -> Math.abs(nowMs - user.usedAtMs()) >= unusedMs);
    }

    private Optional<T> logIn(Credentials credentials, String key, long nowMs)
            throws IOException, TooManyUsersException {
        for (PasswordLogin login : logins.of(credentials)) {
            try {
                broker.check(login);
                return Optional.of(keep(key, login, nowMs));
            } catch (RefusedLoginException refused) {
                // The user may have another password for the next mechanism.
            }
        }
        known.remove(key);
        return Optional.empty();
    }

    /** @param checkedAtMs the time before the login */
    private T keep(String key, PasswordLogin login, long checkedAtMs) throws TooManyUsersException {
        if (!known.containsKey(key)) {
            makeRoom(checkedAtMs);
        }
        // Several requests may have logged in at the same time. They share what the first one has made.
        User<T> kept = known.compute(key, (unused, before) -> {
            T value = before != null && before.mechanism() == login.mechanism() ? before.value() : broker.create(login);
            return new User<>(login.mechanism(), value, checkedAtMs, checkedAtMs);
        });
        return kept.value();
    }

    private void makeRoom(long nowMs) throws TooManyUsersException {
        while (known.size() >= usersMax) {
            Map.Entry<String, User<T>> eldest = Collections.min(
                    known.entrySet(),
                    Comparator.comparingLong(entry -> entry.getValue().usedAtMs()));
            // The last request seems to be in the future if the clock was set back.
            if (Math.abs(nowMs - eldest.getValue().usedAtMs()) < IN_USE_MS) {
                throw new TooManyUsersException();
            }
            known.remove(eldest.getKey());
        }
    }

    private String hash(Credentials credentials) {
        try {
            Mac mac = Mac.getInstance(HASH);
            mac.init(secret);
            // A name has no colon, so this text stands for one name and one password.
            String text = credentials.user() + ":" + credentials.password();
            return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
