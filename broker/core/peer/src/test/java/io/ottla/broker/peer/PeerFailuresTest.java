package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.message.HeartbeatResponse;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the errors that callers get when a node does not work, and the pause before the next attempt. The calls are
 * Heartbeat requests. {@code open(0, 4)} connects to a node that supports their versions 0 to 4. Answers are told apart
 * by their throttle times, such as 1 in {@code answerHeartbeat(1)}.
 */
class PeerFailuresTest {
    private final FakeSocket socket = new FakeSocket();

    private void failToConnect() {
        socket.step(time -> socket.connection.connectFailed(Refusal.Cause.UNREACHABLE, "refused", time));
    }

    @Test
    void allWaitingCallsLearnWhyTheConnectionFailed() {
        socket.call("a");
        socket.call("b");
        failToConnect();
        assertThat(socket.outcomes).hasSize(2);
        assertThat(socket.outcomes.get(0)).isEqualTo(socket.outcomes.get(1));
        assertThat(socket.lastRefusal().cause()).isEqualTo(Refusal.Cause.UNREACHABLE);
        assertThat(socket.lastRefusal().retryMs()).isBetween(80L, 120L);
    }

    @Test
    void duringAPauseCallsAreRefusedWithoutAnAttempt() {
        socket.call("a");
        failToConnect();
        long pauseMs = socket.lastRefusal().retryMs();
        socket.sleep(10);
        socket.call("b");
        assertThat(socket.lastRefusal()).isEqualTo(new Refusal(Refusal.Cause.UNREACHABLE, "refused", pauseMs - 10));
        assertThat(socket.connects).isEqualTo(1);
        socket.sleep(pauseMs - 10);
        socket.call("c");
        assertThat(socket.connects).isEqualTo(2);
    }

    @Test
    void eachFailureDoublesThePauseUpToALimitAndAnAnswerResetsIt() {
        for (int fullMs : new int[] {100, 200, 400, 800, 1_000, 1_000}) {
            socket.call("a");
            failToConnect();
            assertThat(socket.lastRefusal().retryMs()).isBetween(fullMs * 8L / 10, fullMs * 12L / 10);
            socket.sleep(socket.lastRefusal().retryMs());
        }
        socket.call("a");
        socket.open(0, 4);
        socket.answerHeartbeat(1);
        socket.call("b");
        socket.step(time -> socket.connection.lost("broke", time));
        socket.call("c");
        assertThat(socket.lastRefusal().retryMs()).isBetween(80L, 120L);
    }

    @Test
    void aConnectionThatTakesTooLongIsGivenUp() {
        socket.call("a");
        socket.sleep(999);
        assertThat(socket.outcomes).isEmpty();
        socket.sleep(1);
        assertThat(socket.lastRefusal().cause()).isEqualTo(Refusal.Cause.UNREACHABLE);
        assertThat(socket.closes).isEqualTo(1);
    }

    @Test
    void aNodeThatKeepsSilentIsNotTakenForABroker() {
        socket.call("a");
        socket.step(socket.connection::connected);
        socket.sleep(500);
        assertThat(socket.lastRefusal().cause()).isEqualTo(Refusal.Cause.NO_GREETING);
        assertThat(socket.closes).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "485454502f312e31, it speaks HTTP",
        "5353482d322e30, 'it is no broker: its response begins with \"SSH-\"'",
        "15030300020228, it expects TLS",
        "ff000102, it is no broker: its response begins with the bytes ff000102"
    })
    void otherProtocolsAreNamed(String answer, String detail) {
        socket.call("a");
        socket.step(socket.connection::connected);
        socket.receive(ByteBuffer.wrap(HexFormat.of().parseHex(answer)));
        assertThat(socket.lastRefusal().cause()).isEqualTo(Refusal.Cause.NOT_A_BROKER);
        assertThat(socket.lastRefusal().detail()).isEqualTo(detail);
    }

    @Test
    void aRequestSentBeforeTheConnectionBrokeMayHaveBeenProcessed() {
        socket.call("a");
        socket.open(0, 4);
        socket.step(time -> socket.connection.lost("broke", time));
        assertThat(socket.outcomes).containsExactly(new Outcome.Disconnected<>("broke"));
    }

    @Test
    void aCallThatIsNotSentInTimeIsTakenBack() {
        socket.call("a", 100);
        socket.sleep(100);
        assertThat(socket.lastRefusal()).isEqualTo(new Refusal(Refusal.Cause.UNREACHABLE, "no connection in time", 0));
        socket.open(0, 4);
        assertThat(socket.sent).isEmpty();
    }

    /** Callers log a failure again when its description changes. */
    @Test
    void aNodeThatStaysAwayIsAlwaysDescribedInTheSameWords() {
        for (int attempt = 0; attempt < 3; attempt++) {
            socket.call("shorter than the attempt to connect", 300);
            socket.sleep(300);
            socket.call("longer", 5_000);
            socket.sleep(700);
            socket.call("during the pause");
            socket.sleep(2_000);
        }
        assertThat(refusals()).hasSize(9).allMatch(refusal -> refusal.detail().equals("no connection in time"));
    }

    @Test
    void aNodeThatAcceptsAndKeepsSilentIsAlwaysDescribedInTheSameWords() {
        socket.call("shorter than the greeting", 300);
        socket.step(socket.connection::connected);
        socket.sleep(300);
        socket.call("longer", 5_000);
        socket.sleep(200);
        socket.call("during the pause");
        assertThat(refusals())
                .hasSize(3)
                .allMatch(
                        refusal -> refusal.detail().equals("it accepted the connection, but did not respond in time"));
    }

    @Test
    void aRefusalAfterATimeoutMentionsTheTimeout() {
        socket.call("a", 100);
        socket.open(0, 4);
        socket.sleep(100);
        assertThat(socket.outcomes).containsExactly(new Outcome.TimedOut<>());
        socket.call("during the pause");
        assertThat(socket.lastRefusal().detail()).isEqualTo("no response in time");
    }

    private List<Refusal> refusals() {
        return socket.outcomes.stream()
                .map(outcome -> ((Outcome.Refused<HeartbeatResponse>) outcome).refusal())
                .toList();
    }

    @Test
    void aLateAnswerIsDroppedAndTheOthersStillCount() {
        socket.call("slow", 5_000);
        socket.call("hasty", 100);
        socket.call("patient", 5_000);
        socket.open(0, 4);
        socket.sleep(200);
        assertThat(socket.outcomes).containsExactly(new Outcome.TimedOut<>());
        socket.answerHeartbeat(1);
        socket.answerHeartbeat(2);
        socket.answerHeartbeat(3);
        assertThat(socket.outcomes)
                .containsExactly(new Outcome.TimedOut<>(), FakeSocket.answered(1, 4), FakeSocket.answered(3, 4));
    }

    @Test
    void aConnectionWhoseOldestRequestIsOverdueIsClosed() {
        socket.call("a", 100);
        socket.call("b", 5_000);
        socket.open(0, 4);
        socket.sleep(100);
        assertThat(socket.outcomes.get(0)).isEqualTo(new Outcome.TimedOut<>());
        assertThat(socket.outcomes.get(1)).isInstanceOf(Outcome.Disconnected.class);
        assertThat(socket.closes).isEqualTo(1);
    }

    /** A connection can be dead while its node is alive. A new connection then works. */
    @Test
    void aLongRequestDoesNotKeepADeadConnection() {
        socket.call("long", 60_000);
        socket.open(0, 4);
        socket.sleep(10_000);
        socket.call("heartbeat", 4_500);
        socket.sleep(4_500);
        assertThat(socket.outcomes)
                .containsExactly(new Outcome.TimedOut<>(), new Outcome.Disconnected<>("no response in time"));
        socket.sleep(1_000);
        socket.call("heartbeat", 4_500);
        assertThat(socket.connects).isEqualTo(2);
    }

    @Test
    void aNodeThatStillSendsKeepsItsConnection() {
        socket.call("long", 60_000);
        socket.open(0, 4);
        socket.call("heartbeat", 4_500);
        socket.sleep(4_000);
        ByteBuffer answer =
                FakeSocket.response(socket.takeHeader(ApiKey.HEARTBEAT), new HeartbeatResponse().throttleTimeMs(1));
        socket.receive(answer.slice(0, 5));
        socket.sleep(4_000);
        assertThat(socket.outcomes).containsExactly(new Outcome.TimedOut<>());
        socket.receive(answer.slice(5, answer.remaining() - 5));
        assertThat(socket.outcomes).containsExactly(new Outcome.TimedOut<>(), FakeSocket.answered(1, 4));
    }

    @Test
    void anAnswerToAnotherRequestBreaksTheConnection() {
        socket.call("a");
        socket.open(0, 4);
        RequestHeader header = socket.takeHeader(ApiKey.HEARTBEAT);
        socket.answer(header.correlationId(header.correlationId() + 1), new HeartbeatResponse());
        assertThat(socket.outcomes)
                .containsExactly(
                        new Outcome.Disconnected<>("it sent an invalid response: not the response to Heartbeat"));
        assertThat(socket.closes).isEqualTo(1);
    }

    @Test
    void aResponseAboveTheLimitIsNotRead() {
        FakeSocket small = new FakeSocket(new PeerSettings.Limits(10, 1_000, 1_000));
        small.call("a");
        small.open(0, 4);
        small.receive(ByteBuffer.allocate(4).putInt(1_001).flip());
        assertThat(small.outcomes)
                .containsExactly(new Outcome.Disconnected<>("it announced a response of an invalid size: 1001 bytes"));
    }

    @Test
    void closingEndsAllCalls() {
        socket.call("sent");
        socket.open(0, 4);
        socket.step(socket.connection::close);
        socket.call("late");
        assertThat(socket.outcomes).containsExactly(new Outcome.Closed<>(), new Outcome.Closed<>());
        assertThat(socket.connects).isEqualTo(1);
    }
}
