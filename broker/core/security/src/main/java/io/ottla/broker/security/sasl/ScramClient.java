package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.sasl.ScramMessages.InvalidScramException;
import io.ottla.broker.security.sasl.ScramMessages.ServerFirst;
import io.ottla.controller.image.ScramMechanism;
import java.security.MessageDigest;

/**
 * Logs this node in to another node by SCRAM (RFC 5802). Also checks that the other node knows the user's credential.
 * Used for one login.
 */
final class ScramClient implements SaslClient {
    /** Says that the login has no channel binding, and that the user acts in its own name. */
    private static final String HEADER = "n,,";

    private final ScramMechanism scram;
    private final SaltedPassword password;
    private final String nonce;
    private final String bare;
    private byte[] expectedSignature;
    private boolean isComplete;

    /** @param nonce random text, new for each login */
    ScramClient(ScramMechanism scram, SaltedPassword password, String nonce, boolean isDelegationToken) {
        this.scram = scram;
        this.password = password;
        this.nonce = nonce;
        this.bare = "n=" + ScramMessages.escaped(password.user()) + ",r=" + nonce
                + (isDelegationToken ? ",tokenauth=true" : "");
    }

    @Override
    public byte[] begin() {
        return (HEADER + bare).getBytes(UTF_8);
    }

    @Override
    public boolean isComplete() {
        return isComplete;
    }

    @Override
    public byte[] answer(byte[] message) throws LoginException {
        try {
            if (expectedSignature == null) {
                return prove(ServerFirst.read(message), new String(message, UTF_8));
            }
            byte[] signature = ScramMessages.decode(ScramMessages.value(new String(message, UTF_8), 'v'));
            if (!MessageDigest.isEqual(signature, expectedSignature)) {
                throw new LoginException("it did not prove that it knows the password of " + password.user());
            }
            isComplete = true;
            return new byte[0];
        } catch (InvalidScramException e) {
            throw new LoginException("it sent an invalid message of " + scram.saslName());
        }
    }

    private byte[] prove(ServerFirst server, String challenge) throws LoginException, InvalidScramException {
        if (!server.nonce().startsWith(nonce) || server.nonce().length() == nonce.length()) {
            throw new InvalidScramException();
        }
        if (server.iterations() < ScramMechanism.ITERATIONS_MIN
                || server.iterations() > ScramMechanism.ITERATIONS_MAX) {
            throw new LoginException("it asked for " + server.iterations() + " iterations of " + scram.saslName()
                    + ", and " + ScramMechanism.ITERATIONS_MIN + " to " + ScramMechanism.ITERATIONS_MAX
                    + " are allowed");
        }
        String withoutProof = "c=" + ScramMessages.encode(HEADER.getBytes(UTF_8)) + ",r=" + server.nonce();
        byte[] signed = (bare + "," + challenge + "," + withoutProof).getBytes(UTF_8);
        byte[] salted = password.salted(server.salt(), server.iterations());
        byte[] clientKey = scram.clientKey(salted);
        byte[] proof = ScramServer.xor(clientKey, scram.hmac(scram.hash(clientKey), signed));
        expectedSignature = scram.hmac(scram.serverKey(salted), signed);
        return (withoutProof + ",p=" + ScramMessages.encode(proof)).getBytes(UTF_8);
    }
}
