package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.jaas.Credentials;

/** The client's side of PLAIN (RFC 4616): it sends its name and password in one message. Used for one login. */
final class PlainClient implements SaslClient {
    private final Credentials credentials;
    private boolean isComplete;

    PlainClient(Credentials credentials) {
        this.credentials = credentials;
    }

    @Override
    public byte[] begin() {
        return ("\0" + credentials.user() + "\0" + credentials.password()).getBytes(UTF_8);
    }

    @Override
    public boolean isComplete() {
        return isComplete;
    }

    @Override
    public byte[] answer(byte[] message) {
        isComplete = true;
        return new byte[0];
    }
}
