package io.ottla.broker.security.sasl;

import io.ottla.broker.security.sasl.SaslClient.LoginException;
import java.util.random.RandomGenerator;

/** A login by OAUTHBEARER with the token that a user has sent to an HTTP port. */
public record BearerLogin(String token) implements ClientLogin {
    @Override
    public SaslMechanism mechanism() {
        return SaslMechanism.OAUTHBEARER;
    }

    @Override
    public SaslClient client(RandomGenerator random) throws LoginException {
        // The byte 1 would end the token, and begin an extension of the login.
        if (token.isEmpty() || token.chars().anyMatch(each -> each <= ' ' || each > '~')) {
            throw new LoginException("Authentication failed: a token is one word of printable ASCII characters");
        }
        return new TokenLogin.Client(token);
    }

    /** Leaves out the token. */
    @Override
    public String toString() {
        return mechanism().saslName();
    }
}
