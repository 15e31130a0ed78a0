package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.token.TokenLogins;
import io.ottla.broker.security.token.TokenLogins.UsableToken;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.ScramCredential;
import io.ottla.controller.image.SecurityImage.ScramUser;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** The users of SCRAM, as the cluster's metadata has them now. Used by all I/O loops. */
final class ScramUsers {
    /** In Kafka's tools, a salt is a random number of 130 bits, written in base 36. */
    private static final int SALT_BITS = 130;

    private static final int SALT_RADIX = 36;

    private final Supplier<SecurityImage> security;
    private final byte[] secret;
    private final Optional<TokenLogins> tokens;

    /**
     * @param secret random bytes, from which the false salts are computed
     * @param tokens empty if clients cannot log in with delegation tokens
     */
    ScramUsers(Supplier<SecurityImage> security, byte[] secret, Optional<TokenLogins> tokens) {
        this.security = security;
        this.secret = secret.clone();
        this.tokens = tokens;
    }

    boolean haveTokens() {
        return tokens.isPresent();
    }

    /**
     * Finds a delegation token.
     *
     * @param salt the result of {@link #falseSalt}. Existing and missing tokens have the same kind of salt, so that
     *     nobody can tell which tokens exist
     */
    Optional<UsableToken> findToken(ScramMechanism mechanism, String id, byte[] salt) {
        return tokens.flatMap(known -> known.find(mechanism, id, salt));
    }

    Optional<ScramCredential> find(ScramMechanism mechanism, String user) {
        return Optional.ofNullable(security.get().scram().get(new ScramUser(mechanism.type(), user)));
    }

    /**
     * The number of iterations that clients are told for a user that does not exist. It is copied from a real user. In
     * most clusters all users have the same number, so a different one would show that the user does not exist.
     */
    int falseIterations(ScramMechanism mechanism, String user) {
        TreePMap<ScramUser, ScramCredential> all = security.get().scram();
        ScramUser asked = new ScramUser(mechanism.type(), user);
        return Stream.of(all.ceilingEntry(asked), all.floorEntry(asked))
                .filter(near -> near != null && near.getKey().mechanism() == mechanism.type())
                .findFirst()
                .map(near -> near.getValue().iterations())
                .orElse(ScramMechanism.ITERATIONS_MIN);
    }

    /**
     * The salt for a user that does not exist. It stays the same and looks like a real one, so that nobody can tell
     * which users exist.
     */
    byte[] falseSalt(ScramMechanism mechanism, String user) {
        return new BigInteger(1, mechanism.hmac(secret, user.getBytes(UTF_8)))
                .mod(BigInteger.ONE.shiftLeft(SALT_BITS))
                .toString(SALT_RADIX)
                .getBytes(UTF_8);
    }
}
