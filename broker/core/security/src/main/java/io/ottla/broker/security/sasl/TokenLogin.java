package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.oauth.TokenSource;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import java.util.random.RandomGenerator;

/** This node's logins at other nodes by OAUTHBEARER (RFC 7628). */
public final class TokenLogin implements ClientLogin {
    private final TokenSource tokens;

    TokenLogin(TokenSource tokens) {
        this.tokens = tokens;
    }

    /** Begins a login whose first message, with the token, was made elsewhere. */
    public static SaslClient clientSending(byte[] message) {
        return new Client(message);
    }

    @Override
    public SaslMechanism mechanism() {
        return SaslMechanism.OAUTHBEARER;
    }

    @Override
    public void prepare() throws LoginException {
        if (tokens.await().isEmpty()) {
            throw withoutToken();
        }
    }

    @Override
    public SaslClient client(RandomGenerator random) throws LoginException {
        return new Client(tokens.current().orElseThrow(TokenLogin::withoutToken));
    }

    @Override
    public void stop() {
        tokens.stop();
    }

    private static LoginException withoutToken() {
        return new LoginException("this node has no token for its login");
    }

    @Override
    public String toString() {
        return mechanism().saslName();
    }

    /** The client's side of one login: it sends its token in one message. */
    static final class Client implements SaslClient {
        /** Sent when the server has told why it refuses the token. The server then ends the login. */
        private static final byte[] STATUS_READ = {1};

        private final byte[] first;
        private boolean isComplete;

        Client(String token) {
            this(("n,,\1auth=Bearer " + token + "\1\1").getBytes(UTF_8));
        }

        Client(byte[] first) {
            this.first = first;
        }

        @Override
        public byte[] begin() {
            return first;
        }

        @Override
        public boolean isComplete() {
            return isComplete;
        }

        @Override
        public byte[] answer(byte[] message) {
            isComplete = message.length == 0;
            return STATUS_READ;
        }
    }
}
