package io.ottla.broker.security.sasl;

import io.ottla.broker.security.jaas.Credentials;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.ScramUser;
import java.math.BigInteger;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** This node's logins at other nodes by a name and a password. */
public final class PasswordLogin implements ClientLogin {
    private static final int NONCE_BYTES = 18;
    private static final int NONCE_RADIX = 36;

    private final SaslMechanism mechanism;
    private final Credentials credentials;
    private final Optional<SaltedPassword> salted;
    private final boolean isDelegationToken;

    public PasswordLogin(SaslMechanism mechanism, Credentials credentials) {
        this(mechanism, credentials, false);
    }

    /** @param isDelegationToken whether the name and the password are the id and the secret of a delegation token */
    public PasswordLogin(SaslMechanism mechanism, Credentials credentials, boolean isDelegationToken) {
        this.isDelegationToken = isDelegationToken;
        this.mechanism = mechanism;
        this.credentials = credentials;
        this.salted = mechanism.scram().map(scram -> new SaltedPassword(scram, credentials));
    }

    public String user() {
        return credentials.user();
    }

    @Override
    public SaslMechanism mechanism() {
        return mechanism;
    }

    @Override
    public boolean isKnownTo(SecurityImage users) {
        return mechanism.scram().isEmpty()
                || users.scram()
                        .containsKey(new ScramUser(mechanism.scram().get().type(), credentials.user()));
    }

    @Override
    public SaslClient client(RandomGenerator random) {
        return salted.isPresent()
                ? new ScramClient(mechanism.scram().orElseThrow(), salted.get(), nonce(random), isDelegationToken)
                : new PlainClient(credentials);
    }

    /** Random text for SCRAM. Has no commas, since they separate the parts of a SCRAM message. */
    static String nonce(RandomGenerator random) {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return new BigInteger(1, bytes).toString(NONCE_RADIX);
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return mechanism.saslName() + " as " + credentials;
    }
}
