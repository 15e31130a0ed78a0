package io.ottla.broker.control.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftInput;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests requests that node 1 sends while its controller starts. {@link InboundRequests} does not know the voters yet.
 * So {@link QuorumConnections} must ask the controller for them. The controller knows voter 2 by the id (9, 9) of its
 * old data folder.
 */
@Timeout(120)
class FirstRequestsTest {
    private static final ReplicaKey SELF = new ReplicaKey(1, new Uuid(1, 1));
    private static final QuorumInfo NOTHING =
            new QuorumInfo(OptionalInt.empty(), 0, OptionalLong.empty(), List.of(), List.of());

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Core core = new Core();
    private Peers peers;
    private QuorumConnections connections;

    @BeforeEach
    void connect() {
        peers = new Peers(loops.next(), PeerSettings.defaults("node-1"), new Random(1));
        InboundRequests inbound =
                new InboundRequests(loops.next(), listener -> KnownQuorum.of("cluster", SELF, listener, NOTHING));
        connections = new QuorumConnections(
                peers, inbound, new QuorumRoute(QuorumNode.LISTENER, 60_000, List.of()), () -> 0, Optional.empty());
        connections.connect(core);
    }

    @AfterEach
    void close() throws Exception {
        peers.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    /**
     * Node 2 now has a new folder with the id (2, 2), and has lost all records of its old one. Its vote could elect
     * another node that lacks these records.
     */
    @Test
    void aNodeWithANewFolderIsNotAskedForTheVoteOfItsOldFolder() throws Exception {
        RaftMessage.Vote vote = new RaftMessage.Vote(6, SELF, new OffsetAndEpoch(50, 4), false);
        try (QuorumNode renewed = new QuorumNode(2, 6)) {
            connections.send(new Envelope(2, 77, vote), renewed.endpoints());

            assertThat(core.failed.take()).isEqualTo(77);
            assertThat(renewed.received).isEmpty();
        }
    }

    /** The new voter has an address only for a listener that node 1 does not use. */
    @Test
    void aNewVoterWithoutAnAddressCannotBeReached() throws Exception {
        ReplicaKey key = new ReplicaKey(4, new Uuid(4, 4));

        connections.askKRaftVersions(
                new Voter(key, List.of(new Voter.Endpoint("OTHER", "127.0.0.1", 1)), (short) 0, (short) 0));

        assertThat(core.unreachable.take()).isEqualTo(key);
    }

    private static final class Core implements QuorumMember {
        private final BlockingQueue<Long> failed = new LinkedBlockingQueue<>();
        private final BlockingQueue<ReplicaKey> unreachable = new LinkedBlockingQueue<>();

        @Override
        public QuorumInfo quorum() {
            QuorumInfo.Replica other = new QuorumInfo.Replica(2, new Uuid(9, 9), List.of(), -1, -1, -1);
            return new QuorumInfo(OptionalInt.empty(), 6, OptionalLong.empty(), List.of(other), List.of());
        }

        @Override
        public void failed(int peer, long correlation) {
            failed.add(correlation);
        }

        @Override
        public void reached(ReplicaKey voter, Optional<VersionRange> kraftVersions) {
            assertThat(kraftVersions).isEmpty();
            unreachable.add(voter);
        }

        @Override
        public void take(RaftInput event) {
            throw new AssertionError("unexpected event from the other node: " + event);
        }

        @Override
        public void change(VoterChange change, Consumer<ApiError> reply) {
            throw new AssertionError("unexpected request to change the voters");
        }

        @Override
        public void answered(VoterChange change, ApiError result) {
            throw new AssertionError("unexpected answer to a change of voters");
        }
    }
}
