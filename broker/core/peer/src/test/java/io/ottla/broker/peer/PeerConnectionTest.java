package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.HeartbeatResponse;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests requests to a node that answers. Each connection begins with a greeting, the ApiVersions request. All other
 * requests are Heartbeats. {@code answered(7, 4)} is a response in version 4 with a throttle time of 7 ms. The throttle
 * time tells the responses apart.
 */
class PeerConnectionTest {
    private final FakeSocket socket = new FakeSocket();

    @Test
    void theFirstCallConnectsAndTheNextUsesTheSameConnection() {
        assertThat(socket.connects).isZero();
        socket.call("a");
        socket.call("b");
        socket.open(0, 4);
        socket.call("c");
        socket.answerHeartbeat(1);
        socket.answerHeartbeat(2);
        socket.answerHeartbeat(3);
        assertThat(socket.outcomes)
                .containsExactly(FakeSocket.answered(1, 4), FakeSocket.answered(2, 4), FakeSocket.answered(3, 4));
        assertThat(socket.connects).isEqualTo(1);
    }

    /** This node knows versions 1 to 4 of Heartbeat. */
    @ParameterizedTest
    @CsvSource({"0, 9, 4", "2, 3, 3", "0, 1, 1"})
    void theHighestCommonVersionIsSent(int lowest, int highest, int expected) {
        socket.call("a");
        socket.open(lowest, highest);
        assertThat(socket.takeHeader(ApiKey.HEARTBEAT).requestApiVersion()).isEqualTo((short) expected);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "5, 6"})
    void withoutACommonVersionOnlyThisCallIsRefused(int lowest, int highest) {
        socket.call("a");
        socket.open(lowest, highest);
        assertThat(socket.lastRefusal().cause()).isEqualTo(Refusal.Cause.UNSUPPORTED_VERSION);
        assertThat(socket.lastRefusal().detail())
                .isEqualTo("it knows versions " + lowest + "-" + highest + " of Heartbeat, and this node sends 1-4");
        assertThat(socket.closes).isZero();
    }

    /** A flipped bit in the list of versions would otherwise stop the calls for as long as the connection lasts. */
    @Test
    void aMissingVersionIsAskedForAgainOnANewConnection() {
        socket.call("a");
        socket.open(0, 0);
        socket.sleep(PeerConnection.DOUBTED_VERSIONS_MS);

        socket.call("b");
        socket.open(0, 4);
        socket.answerHeartbeat(7);

        assertThat(socket.connects).isEqualTo(2);
        assertThat(socket.outcomes.getLast()).isEqualTo(FakeSocket.answered(7, 4));
    }

    /** A node answers an ApiVersions request of an unknown version in version 0 (KIP-511). */
    @Test
    void anOlderNodeIsGreetedAgainInAVersionThatItKnows() {
        socket.call("a");
        socket.step(socket.connection::connected);
        refuseGreeting();
        RequestHeader second = socket.takeHeader(ApiKey.API_VERSIONS);
        assertThat(second.requestApiVersion()).isEqualTo((short) 3);
        socket.answer(second, FakeSocket.versions(0, 4));
        socket.answerHeartbeat(7);
        assertThat(socket.outcomes).containsExactly(FakeSocket.answered(7, 4));
    }

    /** Answers the greeting like a node that knows ApiVersions only up to version 3. */
    private void refuseGreeting() {
        RequestHeader first = socket.takeHeader(ApiKey.API_VERSIONS);
        ApiVersionsResponse refusal = new ApiVersionsResponse()
                .errorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                .apiKeys(List.of(new ApiVersionsResponse.ApiVersion()
                        .apiKey(ApiKey.API_VERSIONS.id())
                        .minVersion((short) 0)
                        .maxVersion((short) 3)));
        RequestHeader inVersion0 = new RequestHeader()
                .requestApiKey(ApiKey.API_VERSIONS.id())
                .requestApiVersion((short) 0)
                .correlationId(first.correlationId());
        socket.answer(inVersion0, refusal);
    }

    /**
     * {@link CallQueue} tells calls with the same deadline apart by their correlation ids. Here, all deadlines are the
     * same. So no two calls may have the same id, even if a second greeting takes an id between them.
     */
    @Test
    void callsAroundASecondGreetingAllGetTheirAnswers() {
        socket.call("first");
        socket.step(socket.connection::connected);
        socket.call("before the second greeting");
        socket.call("also before");
        refuseGreeting();
        socket.call("after");
        socket.greet(0, 4);
        for (int answer = 1; answer <= 4; answer++) {
            socket.answerHeartbeat(answer);
        }
        assertThat(socket.outcomes)
                .containsExactly(
                        FakeSocket.answered(1, 4),
                        FakeSocket.answered(2, 4),
                        FakeSocket.answered(3, 4),
                        FakeSocket.answered(4, 4));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 1_000})
    void responsesMayArriveInPiecesOrTogether(int pieceBytes) {
        socket.call("a");
        socket.call("b");
        socket.open(0, 4);
        ByteBuffer first =
                FakeSocket.response(socket.takeHeader(ApiKey.HEARTBEAT), new HeartbeatResponse().throttleTimeMs(1));
        ByteBuffer second =
                FakeSocket.response(socket.takeHeader(ApiKey.HEARTBEAT), new HeartbeatResponse().throttleTimeMs(2));
        ByteBuffer all = ByteBuffer.allocate(first.remaining() + second.remaining())
                .put(first)
                .put(second)
                .flip();
        while (all.hasRemaining()) {
            ByteBuffer piece = all.slice(all.position(), Math.min(pieceBytes, all.remaining()));
            all.position(all.position() + piece.remaining());
            socket.receive(piece);
        }
        assertThat(socket.outcomes).containsExactly(FakeSocket.answered(1, 4), FakeSocket.answered(2, 4));
    }

    @Test
    void callsBeyondTheLimitsAreRefused() {
        FakeSocket small = new FakeSocket(new PeerSettings.Limits(3, 100, 1_000));
        small.call("a".repeat(200));
        assertThat(small.outcomes).isEmpty();
        small.call("b");
        assertThat(small.lastRefusal().cause()).isEqualTo(Refusal.Cause.TOO_MUCH_WAITS);
        small.open(0, 4);
        small.answerHeartbeat(1);
        small.call("c");
        small.call("d");
        small.call("e");
        assertThat(small.outcomes).hasSize(2);
        small.call("f");
        assertThat(small.outcomes).hasSize(3);
        assertThat(small.lastRefusal().cause()).isEqualTo(Refusal.Cause.TOO_MUCH_WAITS);
    }

    @Test
    void aConnectionThatTheNodeClosesWhileIdleIsReplacedByTheNextCall() {
        socket.call("a");
        socket.open(0, 4);
        socket.answerHeartbeat(1);
        socket.step(time -> socket.connection.lost("idle", time));
        socket.call("b");
        assertThat(socket.connects).isEqualTo(2);
        socket.open(0, 2);
        socket.answerHeartbeat(2);
        assertThat(socket.outcomes).containsExactly(FakeSocket.answered(1, 4), FakeSocket.answered(2, 2));
    }

    @Test
    void aConnectionIsRenewedWithoutLosingACall() {
        FakeSocket moving = new FakeSocket();
        moving.call("before");
        moving.open(1, 4);

        moving.step(moving.connection::renew);
        moving.call("after");
        assertThat(moving.closes).isZero();
        moving.answerHeartbeat(1);
        moving.open(1, 4);
        moving.answerHeartbeat(2);

        assertThat(moving.connects).isEqualTo(2);
        assertThat(moving.outcomes).containsExactly(FakeSocket.answered(1, 4), FakeSocket.answered(2, 4));
    }
}
