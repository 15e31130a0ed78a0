package io.ottla.broker.api.web.secure;

import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.storage.budget.HeapBytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The users whose logins the listener has accepted lately. Each has a {@code T} of its own, which belongs to one {@link
 * Proof}: a name with its password, a token or a certificate. A refused login is not kept. Any thread may use this class.
 *
 * @param <T> what the server keeps for a user
 */
public final class Users<T> {
    /**
     * A user with an open page sends requests more often than this. Such a user is not forgotten for another one.
     * Otherwise too many users would push each other out at each request, and each request would need a login and new facts.
     */
    static final long IN_USE_MS = 10_000;

    /** The time after which the server checks a proof again. So a change at a plug-in holds within a minute. */
    static final long CHECKED_MS = 40_000;

    /** After this time without a request, a user is forgotten. Each old token would otherwise stay in memory. */
    public static final long UNUSED_MS = 60_000;

    /** One name may have this many proofs, or a tenth of all. A script may fetch a new token for each request. */
    static final int PROOFS_OF_NAME_MIN = 5;

    /** For all proofs with their groups. Beyond it, the largest are forgotten, and so are checked at each request. */
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

    private static final int USER_BYTES = 1 << 10;
    private static final int SECRET_BYTES = 32;
    private static final String HASH = "HmacSHA256";

    private final ListenerLogins logins;
    private final Keeper<T> keeper;
    private final LongSupplier clockMs;
    private final int usersMax;
    private final long bytesMax;
    private final SecretKeySpec secret;

    /** By the hash of the proof, so that a comparison tells nothing about a password. */
    private final Map<String, User<T>> known = new ConcurrentHashMap<>();

    /** Makes what the server keeps for a user. */
    @FunctionalInterface
    public interface Keeper<T> {
        T create(Visitor visitor);

        /** True if the broker has refused a later login of this user, who is then forgotten. */
        default boolean isRefused(T user) {
            return false;
        }
    }

    /** @param stored the result of {@link ListenerLogins#storedFor} before the last check */
    private record User<T>(Visitor visitor, T value, List<?> stored, long checkedAtMs, long usedAtMs, long heapBytes) {
        User<T> usedAt(long nowMs) {
            return new User<>(visitor, value, stored, checkedAtMs, nowMs, heapBytes);
        }

        /** The last check seems to be in the future if the clock was set back. */
        boolean needsCheck(long nowMs) {
            return Math.abs(nowMs - checkedAtMs) >= CHECKED_MS || nowMs >= visitor.expiresMs();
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
    public Users(ListenerLogins logins, Keeper<T> keeper, LongSupplier clockMs, int usersMax) {
        this(logins, keeper, clockMs, usersMax, BYTES_MAX);
    }

    Users(ListenerLogins logins, Keeper<T> keeper, LongSupplier clockMs, int usersMax, long bytesMax) {
        this.usersMax = usersMax;
        this.bytesMax = bytesMax;
        this.logins = logins;
        this.keeper = keeper;
        this.clockMs = clockMs;
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        this.secret = new SecretKeySpec(bytes, HASH);
    }

    /**
     * Finds the user of a request. Checks the proof if that was not done lately, if its token has expired, or if
     * the stored password has changed.
     *
     * @param from the address of the HTTP client
     * @throws RefusedLoginException when the listener refuses the proof
     * @throws TooManyUsersException when the proof is right, but there are too many other users
     */
    public T find(Proof proof, InetSocketAddress from) throws IOException, TooManyUsersException {
        long nowMs = clockMs.getAsLong();
        User<T> user = known.computeIfPresent(
                hash(proof), (unused, found) -> keeper.isRefused(found.value()) ? null : found.usedAt(nowMs));
        return user == null || user.needsCheck(nowMs) || !user.stored().equals(logins.storedFor(proof))
                ? logIn(proof, from)
                : user.value();
    }

    /** Like {@link #find}, but always checks the proof. So a password that has just been changed is refused. */
    public T logIn(Proof proof, InetSocketAddress from) throws IOException, TooManyUsersException {
        return renew(proof, proof, from);
    }

    /**
     * Like {@link #logIn}, for a proof that replaces an earlier one, such as a renewed token. The user keeps its {@code T}
     * if both proofs give the same name and the same groups.
     */
    public T renew(Proof earlier, Proof proof, InetSocketAddress from) throws IOException, TooManyUsersException {
        String key = hash(proof);
        long nowMs = clockMs.getAsLong();
        List<?> stored = logins.storedFor(proof);
        Visitor visitor;
        try {
            visitor = logins.check(proof, from);
        } catch (RefusedLoginException refused) {
            known.remove(key);
            throw refused;
        }
        User<T> replaced = earlier.equals(proof) ? null : known.remove(hash(earlier));
        if (!known.containsKey(key)) {
            makeRoom(visitor.name(), nowMs);
        }
        long bytes = USER_BYTES
                + HeapBytes.of(proof.secret())
                + visitor.principal().groups().heapBytes();
        // Several requests may have logged in at the same time. They share what the first one has made.
        T value = known.compute(
                        key,
                        (unused, present) -> keep(present == null ? replaced : present, visitor, stored, nowMs, bytes))
                .value();
        forgetLargest();
        return value;
    }

    private void forgetLargest() {
        long excess = known.values().stream().mapToLong(User::heapBytes).sum() - bytesMax;
        if (excess > 0) {
            List<Map.Entry<String, User<T>>> bySize = new ArrayList<>(known.entrySet());
            bySize.sort(Comparator.comparingLong(entry -> entry.getValue().heapBytes()));
            while (excess > 0 && !bySize.isEmpty()) {
                Map.Entry<String, User<T>> largest = bySize.removeLast();
                known.remove(largest.getKey());
                excess -= largest.getValue().heapBytes();
            }
        }
    }

    /** @param before null for a new user */
    private User<T> keep(User<T> before, Visitor visitor, List<?> stored, long checkedAtMs, long bytes) {
        if (before == null
                || keeper.isRefused(before.value())
                || !before.visitor().principal().hasSameRightsAs(visitor.principal())) {
            return new User<>(visitor, keeper.create(visitor), stored, checkedAtMs, checkedAtMs, bytes);
        }
        before.visitor().renew(visitor);
        return new User<>(before.visitor(), before.value(), stored, checkedAtMs, checkedAtMs, bytes);
    }

    /** Returns the user if the listener has accepted this proof before. Checks nothing, not even a token's expiry. */
    public Optional<Visitor> visitorIfKnown(Proof proof) {
        return Optional.ofNullable(known.get(hash(proof))).map(User::visitor);
    }

    /** Forgets the users who have sent no request for this long, with their passwords and tokens. */
    public void forgetUnusedFor(long unusedMs) {
        long nowMs = clockMs.getAsLong();
        known.values().removeIf(user -> Math.abs(nowMs - user.usedAtMs()) >= unusedMs);
    }

    private void makeRoom(String name, long nowMs) throws TooManyUsersException {
        forgetUnusedFor(UNUSED_MS);
        Comparator<Map.Entry<String, User<T>>> byLastUse =
                Comparator.comparingLong(entry -> entry.getValue().usedAtMs());
        known.entrySet().stream()
                .filter(entry -> entry.getValue().visitor().name().equals(name))
                .sorted(byLastUse.reversed())
                .skip(Math.max(PROOFS_OF_NAME_MIN, usersMax / 10) - 1L)
                .toList()
                .forEach(entry -> known.remove(entry.getKey()));
        while (known.size() >= usersMax) {
            Map.Entry<String, User<T>> eldest = Collections.min(known.entrySet(), byLastUse);
            // The last request seems to be in the future if the clock was set back.
            if (Math.abs(nowMs - eldest.getValue().usedAtMs()) < IN_USE_MS) {
                throw new TooManyUsersException();
            }
            known.remove(eldest.getKey());
        }
    }

    private String hash(Proof proof) {
        try {
            Mac mac = Mac.getInstance(HASH);
            mac.init(secret);
            return Base64.getEncoder().encodeToString(mac.doFinal(proof.secret().getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
