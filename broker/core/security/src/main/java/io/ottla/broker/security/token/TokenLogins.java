package io.ottla.broker.security.token;

import io.ottla.broker.net.session.Principal;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.image.SecurityImage.ScramCredential;
import io.ottla.controller.image.SecurityImage.ScramUser;
import io.ottla.controller.image.TokenKey;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds the delegation tokens that clients log in with. Keeps the credential of each token, because computing a
 * credential takes some milliseconds. Any thread may use this class.
 */
public final class TokenLogins {
    /** With fewer credentials than this, those of former tokens are not removed. */
    private static final int KEPT_MIN = 1000;

    private final TokenKey key;
    private final Supplier<SecurityImage> security;
    private final LongSupplier clockMs;
    private final Map<ScramUser, ScramCredential> credentials = new ConcurrentHashMap<>();

    /**
     * @param security returns the current tokens of the cluster
     * @param clockMs the time, in milliseconds since the epoch
     */
    public TokenLogins(TokenKey key, Supplier<SecurityImage> security, LongSupplier clockMs) {
        this.key = key;
        this.security = security;
        this.clockMs = clockMs;
    }

    /**
     * A token that can be used now.
     *
     * @param owner the name of the token's owner. A client that logs in with the token gets this name
     * @param leftMs how long it can be used; more than 0
     */
    public record UsableToken(String owner, ScramCredential credential, long leftMs) {}

    /**
     * Finds the token with this id; empty if it does not exist, has expired, or has an owner that is not a user.
     *
     * @param salt used only to compute a new credential
     */
    public Optional<UsableToken> find(ScramMechanism mechanism, String id, byte[] salt) {
        Map<String, DelegationToken> tokens = security.get().tokens();
        DelegationToken token = tokens.get(id);
        long nowMs = clockMs.getAsLong();
        if (token == null || token.isExpired(nowMs)) {
            return Optional.empty();
        }
        Principal owner = Principal.parse(token.owner());
        if (!owner.isUser()) {
            return Optional.empty();
        }
        if (credentials.size() >= Math.max(KEPT_MIN, 4 * tokens.size())) {
            credentials.keySet().removeIf(known -> !tokens.containsKey(known.name()));
        }
        ScramCredential credential = credentials.computeIfAbsent(
                new ScramUser(mechanism.type(), id),
                any -> mechanism.credential(salt, key.password(id), ScramMechanism.ITERATIONS_MIN));
        return Optional.of(new UsableToken(owner.name(), credential, token.expirationTimestamp() - nowMs));
    }
}
