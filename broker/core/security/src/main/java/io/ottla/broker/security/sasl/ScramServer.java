package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.sasl.ScramConnections.StoredPassword;
import io.ottla.broker.security.sasl.ScramMessages.ClientFinal;
import io.ottla.broker.security.sasl.ScramMessages.ClientFirst;
import io.ottla.broker.security.sasl.ScramMessages.InvalidScramException;
import io.ottla.broker.security.sasl.ScramMessages.ServerFirst;
import io.ottla.broker.security.token.TokenLogins.UsableToken;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage.ScramCredential;
import io.ottla.controller.image.SecurityImage.ScramUser;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * One login by SCRAM (RFC 5802 and 7677). The client proves that it knows the password. The server proves that it has
 * the user's credential. The password itself is never sent.
 *
 * <pre>
 *   first message ──► Challenge ──last message──► LoggedIn
 * </pre>
 *
 * <p>Either message may lead to {@code Refused} instead. An unknown user is refused only after the last message. This
 * hides which users exist.
 */
final class ScramServer implements SaslServer {
    private static final Step.Refused NO_SCRAM = new Step.Refused("Authentication failed: this is no message of SCRAM");

    /** Before version 2.6.1, librdkafka sends the client's part of the nonce twice. Kafka 4 refuses that too. */
    private static final Step.Refused OLD_LIBRDKAFKA =
            new Step.Refused("Authentication failed: the nonce is wrong; update librdkafka to 2.6.1 or later");

    /**
     * The shortest session of a login with a delegation token, even if the token expires sooner. A session of 0 ms
     * would never end. With 1 ms, clients would log in all the time.
     */
    private static final long LIFE_MS_MIN = 1_000;

    private final SaslMechanism mechanism;
    private final ScramMechanism scram;
    private final ScramUsers users;
    private final String serverNonce;
    private Optional<Challenged> challenged = Optional.empty();

    /** @param serverNonce random text, new for each login */
    ScramServer(SaslMechanism mechanism, ScramUsers users, String serverNonce) {
        this.mechanism = mechanism;
        this.scram = mechanism.scram().orElseThrow();
        this.users = users;
        this.serverNonce = serverNonce;
    }

    /** The state after the first message. */
    private record Challenged(
            ClientFirst client,
            ServerFirst server,
            Optional<ScramCredential> credential,
            Optional<UsableToken> token) {}

    @Override
    public Step step(byte[] message) {
        try {
            return challenged.isEmpty()
                    ? challenge(ClientFirst.read(message))
                    : check(ClientFinal.read(message, scram.hashBytes()), challenged.get());
        } catch (InvalidScramException e) {
            return NO_SCRAM;
        }
    }

    @Override
    public Optional<StoredPassword> storedPassword() {
        Challenged sent = challenged.orElseThrow();
        ScramUser user = new ScramUser(scram.type(), sent.client().user());
        return sent.credential()
                .map(credential ->
                        new StoredPassword(user, credential, sent.token().isPresent()));
    }

    private Step challenge(ClientFirst first) {
        if (!first.actsFor().isEmpty() && !first.actsFor().equals(first.user())) {
            return new Step.Refused("Authentication failed: a user can act only for itself");
        }
        if (first.asksForToken() && !users.haveTokens()) {
            return new Step.Refused("Authentication failed: this listener has no logins with delegation tokens");
        }
        // Computed for known users too, so that both answers take the same time.
        byte[] falseSalt = users.falseSalt(scram, first.user());
        Optional<UsableToken> token =
                first.asksForToken() ? users.findToken(scram, first.user(), falseSalt) : Optional.empty();
        Optional<ScramCredential> credential =
                first.asksForToken() ? token.map(UsableToken::credential) : users.find(scram, first.user());
        ServerFirst answer = new ServerFirst(
                first.nonce() + serverNonce,
                credential.map(known -> known.salt().toArray()).orElse(falseSalt),
                credential.map(ScramCredential::iterations).orElseGet(() -> falseIterations(first)));
        challenged = Optional.of(new Challenged(first, answer, credential, token));
        return new Step.Challenge(answer.write());
    }

    /** The number of iterations for an unknown name. It does not reveal that the name is unknown. */
    private int falseIterations(ClientFirst first) {
        return first.asksForToken() ? ScramMechanism.ITERATIONS_MIN : users.falseIterations(scram, first.user());
    }

    private Step check(ClientFinal last, Challenged sent) {
        if (last.nonce().equals(sent.client().nonce() + sent.server().nonce())) {
            return OLD_LIBRDKAFKA;
        }
        if (!last.nonce().equals(sent.server().nonce())
                || !MessageDigest.isEqual(last.header(), sent.client().header().getBytes(UTF_8))) {
            return NO_SCRAM;
        }
        byte[] signed = (sent.client().bare() + "," + new String(sent.server().write(), UTF_8) + ","
                        + last.withoutProof())
                .getBytes(UTF_8);
        // An unknown user's proof is checked too, so that both refusals take the same time.
        byte[] storedKey = sent.credential()
                .map(known -> known.storedKey().toArray())
                .orElseGet(() -> new byte[scram.hashBytes()]);
        byte[] clientKey = xor(last.proof(), scram.hmac(storedKey, signed));
        boolean isRight = MessageDigest.isEqual(scram.hash(clientKey), storedKey);
        if (!isRight || sent.credential().isEmpty()) {
            return SaslServer.wrongCredentials(
                    mechanism,
                    sent.client().user(),
                    sent.credential().isPresent(),
                    sent.client().asksForToken()
                            ? "its delegation token is unknown or has expired"
                            : "its user has no password for this mechanism; add one by ottla configs, or by ottla format --add-scram");
        }
        byte[] serverKey = sent.credential().get().serverKey().toArray();
        byte[] answer = ("v=" + ScramMessages.encode(scram.hmac(serverKey, signed))).getBytes(UTF_8);
        return sent.token()
                .map(token -> new Step.LoggedIn(token.owner(), answer, Math.max(LIFE_MS_MIN, token.leftMs()), true))
                .orElseGet(() -> new Step.LoggedIn(sent.client().user(), answer));
    }

    static byte[] xor(byte[] one, byte[] other) {
        byte[] result = new byte[one.length];
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) (one[i] ^ other[i]);
        }
        return result;
    }
}
