package io.ottla.broker.control.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.LogBatch;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.record.ControlRecords;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests messages between the nodes of a quorum, over sockets and through the handlers. The nodes are in epoch 5. */
@Timeout(120)
class QuorumConnectionsTest {
    private static final ReplicaKey SENDER = new ReplicaKey(1, new Uuid(1, 1));
    private static final OffsetAndEpoch LOG_END = new OffsetAndEpoch(50, 4);
    private static final OptionalInt LEADER = OptionalInt.of(2);

    private QuorumNode sender;
    private QuorumNode receiver;

    @BeforeEach
    void start() throws IOException {
        sender = new QuorumNode(1, 5);
        receiver = new QuorumNode(2, 5);
    }

    @AfterEach
    void stop() throws Exception {
        sender.close();
        receiver.close();
    }

    static Stream<Arguments> exchanges() {
        ByteBuffer batch = new ControlRecords(50, 5, 0)
                .leaderChange(2, List.of(1, 2), List.of(2))
                .build();
        LogBatch record = new LogBatch(5, 50, 51, batch, Optional.empty());
        ByteBuffer piece = ByteBuffer.wrap(new byte[] {7, 8, 9});
        return Stream.of(
                Arguments.of(
                        new RaftMessage.Vote(5, SENDER, LOG_END, true), new RaftMessage.VoteAnswer(5, LEADER, true)),
                Arguments.of(new RaftMessage.BeginEpoch(5, 1), new RaftMessage.BeginEpochAnswer(5, OptionalInt.of(1))),
                Arguments.of(
                        new RaftMessage.EndEpoch(5, 1, List.of(2, 3)),
                        new RaftMessage.EndEpochAnswer(5, OptionalInt.of(1))),
                Arguments.of(
                        new RaftMessage.Fetch(5, SENDER, LOG_END, 40, FetchLimits.DEFAULTS),
                        new RaftMessage.Records(5, LEADER, 50, 45, FetchLimits.DEFAULTS.maxBytes(), List.of(record))),
                Arguments.of(
                        new RaftMessage.FetchSnapshot(5, SENDER, LOG_END, 2, 1 << 20),
                        new RaftMessage.SnapshotPiece(5, LEADER, LOG_END, 9, 2, piece)));
    }

    @ParameterizedTest
    @MethodSource("exchanges")
    void aRequestArrivesAndItsAnswerComesBack(RaftMessage.Request request, RaftMessage.Answer answer) throws Exception {
        sender.connections.send(new Envelope(2, 77, request), receiver.endpoints());
        // Each answer names a leader that is new to the sender, so a second response must confirm it.
        for (int response = 0; response < 2; response++) {
            Envelope arrived = receiver.received.take();
            assertThat(arrived.peer()).isEqualTo(1);
            assertThat(arrived.message()).isEqualTo(request);
            assertThat(sender.received).isEmpty();
            receiver.connections.send(new Envelope(1, arrived.correlation(), answer), List.of());
        }

        assertThat(sender.received.take()).isEqualTo(new Envelope(2, 77, answer));
        assertThat(sender.failed).isEmpty();
    }

    /** A voter with an empty disk would take the outdated end for the latest, and vote for a log that lacks records. */
    @Test
    void aFetchIsNotRepeatedOnceALaterOneHasToldALongerLog() throws Exception {
        RaftMessage.Fetch old = new RaftMessage.Fetch(5, SENDER, LOG_END, 40, FetchLimits.DEFAULTS);
        sender.connections.send(new Envelope(2, 70, old), receiver.endpoints());
        Envelope arrived = receiver.received.take();
        try (QuorumNode other = new QuorumNode(3, 5)) {
            var later = new RaftMessage.Fetch(5, SENDER, new OffsetAndEpoch(60, 5), 40, FetchLimits.DEFAULTS);
            sender.connections.send(new Envelope(3, 71, later), other.endpoints());

            var doubted = new RaftMessage.Records(5, LEADER, 50, 45, FetchLimits.DEFAULTS.maxBytes(), List.of());
            receiver.connections.send(new Envelope(1, arrived.correlation(), doubted), List.of());

            assertThat(sender.failed.poll(20, TimeUnit.SECONDS)).isEqualTo(70);
            assertThat(receiver.received).isEmpty();
        }
    }

    /** A stopping node would otherwise wait for answers that never come. The requests' timeout is far away. */
    @Test
    void requestsToAStoppedControllerFailAtOnce() throws Exception {
        RaftMessage.Vote vote = new RaftMessage.Vote(5, SENDER, LOG_END, true);
        sender.connections.send(new Envelope(2, 76, vote), receiver.endpoints());
        receiver.received.take();

        receiver.inbound.disconnect();

        assertThat(sender.failed.poll(30, TimeUnit.SECONDS)).isNotNull();
    }

    /** The vote is for epoch 3, and node 2 knows epoch 5 already. */
    @Test
    void aRefusedRequestDoesNotReachTheCore() throws Exception {
        RaftMessage.Vote vote = new RaftMessage.Vote(3, SENDER, new OffsetAndEpoch(50, 2), false);
        sender.connections.send(new Envelope(2, 78, vote), receiver.endpoints());
        assertThat(sender.received.take())
                .isEqualTo(new Envelope(2, 78, new RaftMessage.VoteAnswer(5, OptionalInt.empty(), false)));
        assertThat(receiver.received).isEmpty();
    }

    @Test
    void aRequestThatCannotBeSentHasFailed() throws Exception {
        RaftMessage.Vote vote = new RaftMessage.Vote(5, SENDER, LOG_END, true);
        QuorumNode stopped = new QuorumNode(3, 5);
        stopped.close();
        sender.connections.send(new Envelope(3, 79, vote), stopped.endpoints());
        assertThat(sender.failed.take()).isEqualTo(79);
        sender.connections.send(new Envelope(2, 80, vote), List.of());
        assertThat(sender.failed.take()).isEqualTo(80);
    }

    /** A node's log may be too old to have the leader's address. */
    @Test
    void aLeaderIsReachedAtTheAddressThatItHasSent() throws Exception {
        RaftMessage.Fetch fetch = new RaftMessage.Fetch(5, SENDER, LOG_END, 40, FetchLimits.DEFAULTS);
        try (QuorumNode leader = new QuorumNode(3, 5)) {
            leader.connections.send(new Envelope(1, 81, new RaftMessage.BeginEpoch(5, 3)), sender.endpoints());
            sender.received.take();

            sender.connections.send(new Envelope(3, 82, fetch), List.of());

            assertThat(leader.received.take().message()).isEqualTo(fetch);
        }
    }

    /** A node that wants to become a voter asks again every two seconds, and each time the leader tries to reach it. */
    @Test
    void aNewVoterThatCannotBeReachedIsLoggedOnce() throws Exception {
        QuorumNode stopped = new QuorumNode(3, 5);
        stopped.close();
        Voter voter = new Voter(new ReplicaKey(3, new Uuid(3, 3)), stopped.endpoints(), (short) 0, (short) 1);
        try (LogLines log = new LogLines(QuorumConnections.class.getName())) {
            for (int request = 0; request < 3; request++) {
                sender.connections.askKRaftVersions(voter);
                assertThat(sender.reached.take()).isEmpty();
            }
            assertThat(log.warnings()).singleElement().asString().startsWith("Node 3 cannot become a voter");
        }
    }

    @Test
    void aStoppingNodeDoesNotReportOthersAsUnreachable() throws Exception {
        QuorumNode stopping = new QuorumNode(3, 5);
        try (LogLines log = new LogLines(QuorumConnections.class.getName())) {
            RaftMessage.Request fetch = new RaftMessage.Fetch(5, SENDER, LOG_END, 40, FetchLimits.DEFAULTS);
            stopping.connections.send(new Envelope(2, 77, fetch), receiver.endpoints());
            Envelope unused = receiver.received.take();
            stopping.close();
            assertThat(stopping.failed.take()).isEqualTo(77);
            assertThat(log.warnings()).isEmpty();
        }
    }

    /** A fetch does not name its receiver, so only the connection can tell. */
    @Test
    void aFetchFailsIfAnotherNodeHasTheLeadersAddress() throws Exception {
        RaftMessage.Fetch fetch = new RaftMessage.Fetch(5, SENDER, LOG_END, 40, FetchLimits.DEFAULTS);

        sender.connections.send(new Envelope(3, 83, fetch), receiver.endpoints());

        assertThat(sender.failed.poll(20, TimeUnit.SECONDS)).isEqualTo(83);
        assertThat(receiver.received).isEmpty();
    }
}
