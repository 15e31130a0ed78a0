package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.ApiVersionsResponse.ApiVersion;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests this node's logins on its connections to other nodes. */
class PeerLoginTest {
    private final FakeSocket socket = new FakeSocket(new PeerSettings(
                    "node-1", PeerSettings.Limits.DEFAULTS, FakeSocket.TIMES)
            .withLogin(Optional.of(new PasswordLogin(SaslMechanism.PLAIN, new Credentials("admin", "secret")))));

    @Test
    void callsAreSentAfterTheLogin() {
        socket.call("a");
        greet();
        socket.answer(socket.takeHeader(ApiKey.SASL_HANDSHAKE), new SaslHandshakeResponse());
        assertThat(socket.outcomes).isEmpty();
        logIn(0);

        socket.answerHeartbeat(7);

        assertThat(socket.outcomes).containsExactly(FakeSocket.answered(7, 4));
        assertThat(socket.sent).isEmpty();
    }

    /** Azure's Event Hubs sends null in place of no bytes, which the protocol forbids there. */
    @Test
    void nullCountsAsAnEmptyAnswer() {
        socket.call("a");
        greet();
        socket.answer(socket.takeHeader(ApiKey.SASL_HANDSHAKE), new SaslHandshakeResponse());
        ByteBuffer answer =
                FakeSocket.response(socket.takeHeader(ApiKey.SASL_AUTHENTICATE), new SaslAuthenticateResponse());
        // The compact length of the bytes comes before the session's time and the count of tags.
        int lengthAt = answer.limit() - 1 - Long.BYTES - 1;
        assertThat(answer.get(lengthAt)).isOne();

        socket.receive(answer.put(lengthAt, (byte) 0));

        assertThat(socket.outcomes).isEmpty();
        socket.answerHeartbeat(7);
        assertThat(socket.outcomes).containsExactly(FakeSocket.answered(7, 4));
    }

    @Test
    void aRefusedLoginRefusesTheCalls() {
        socket.call("a");
        greet();
        socket.answer(socket.takeHeader(ApiKey.SASL_HANDSHAKE), new SaslHandshakeResponse());
        socket.answer(
                socket.takeHeader(ApiKey.SASL_AUTHENTICATE),
                new SaslAuthenticateResponse()
                        .errorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code())
                        .errorMessage("wrong password"));

        assertThat(socket.lastRefusal().cause()).isEqualTo(Refusal.Cause.NO_LOGIN);
        assertThat(socket.lastRefusal().detail())
                .isEqualTo("it refused the login of this node by PLAIN: wrong password");
        assertThat(socket.closes).isEqualTo(1);
    }

    @Test
    void anUnknownMechanismIsNamed() {
        socket.call("a");
        greet();
        socket.answer(
                socket.takeHeader(ApiKey.SASL_HANDSHAKE),
                new SaslHandshakeResponse()
                        .errorCode(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code())
                        .mechanisms(List.of("SCRAM-SHA-512")));

        assertThat(socket.lastRefusal().detail())
                .isEqualTo("it does not support logins by PLAIN, only by SCRAM-SHA-512");
    }

    @Test
    void aLoginThatIsNotAnsweredEndsTheAttempt() {
        socket.call("a");
        greet();
        socket.sleep(FakeSocket.TIMES.greetingMs());

        assertThat(socket.lastRefusal().cause()).isEqualTo(Refusal.Cause.NO_LOGIN);
    }

    /** After half of the session's time, the connection is replaced. Its open calls are answered first. */
    @Test
    void anotherConnectionIsMadeBeforeTheLoginEnds() {
        socket.call("a");
        greet();
        socket.answer(socket.takeHeader(ApiKey.SASL_HANDSHAKE), new SaslHandshakeResponse());
        logIn(10_000);
        socket.sleep(5_000);
        socket.call("b");
        assertThat(socket.connects).isEqualTo(1);

        socket.answerHeartbeat(1);

        assertThat(socket.connects).isEqualTo(2);
        assertThat(socket.sent).isEmpty();
        greet();
        socket.answer(socket.takeHeader(ApiKey.SASL_HANDSHAKE), new SaslHandshakeResponse());
        logIn(10_000);
        socket.answerHeartbeat(2);
        assertThat(socket.outcomes).containsExactly(FakeSocket.answered(1, 4), FakeSocket.answered(2, 4));
    }

    @Test
    void aCallThatWaitsForAnotherLoginEndsWithTheConnection() {
        socket.call("a");
        greet();
        socket.answer(socket.takeHeader(ApiKey.SASL_HANDSHAKE), new SaslHandshakeResponse());
        logIn(10_000);
        socket.sleep(5_000);
        socket.call("b");

        socket.step(time -> socket.connection.lost("broke", time));

        assertThat(socket.outcomes).hasSize(2).first().isEqualTo(new Outcome.Disconnected<>("broke"));
        assertThat(socket.lastRefusal().cause()).isEqualTo(Refusal.Cause.UNREACHABLE);
    }

    private void greet() {
        socket.step(socket.connection::connected);
        socket.answer(
                socket.takeHeader(ApiKey.API_VERSIONS),
                new ApiVersionsResponse()
                        .apiKeys(Stream.of(ApiKey.HEARTBEAT, ApiKey.SASL_AUTHENTICATE)
                                .map(api -> new ApiVersion().apiKey(api.id()).maxVersion((short)
                                        api.versions().highest()))
                                .toList()));
    }

    private void logIn(long sessionMs) {
        socket.answer(
                socket.takeHeader(ApiKey.SASL_AUTHENTICATE),
                new SaslAuthenticateResponse().authBytes(ByteBuffer.allocate(0)).sessionLifetimeMs(sessionMs));
    }
}
