package io.ottla.broker.control.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.broker.peer.PortWatches;
import io.ottla.broker.peer.SocketLoop;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.RaftInput;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.Uuid;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@link QuorumConnections} notices when the leader's process ends, and tells its own controller the leader's id. */
@Timeout(120)
class EndedLeaderTest {
    private static final ReplicaKey SELF = new ReplicaKey(1, new Uuid(1, 1));
    private static final QuorumInfo NOTHING =
            new QuorumInfo(OptionalInt.empty(), 0, OptionalLong.empty(), List.of(), List.of());

    /** Stands for the node id of a bootstrap server, which is unknown. */
    private static final int BOOTSTRAP_SERVER = Envelope.ANY_NODE;

    private static final int LEADER = 2;

    private static Envelope fetch(int peer) {
        return new Envelope(
                peer,
                1,
                new RaftMessage.Fetch(
                        3, SELF, new OffsetAndEpoch(0, 0), RaftMessage.Fetch.UNTOLD, FetchLimits.DEFAULTS));
    }

    @Test
    void aLeaderThatWasFoundAsABootstrapServerIsReportedByItsId() throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        EventLoop loop = loops.next();
        Core core = new Core();
        try (Peers peers = new Peers(loop, PeerSettings.defaults("node-1"), new Random(1));
                ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            QuorumConnections connections = new QuorumConnections(
                    peers,
                    new InboundRequests(loop, listener -> KnownQuorum.of("cluster", SELF, listener, NOTHING)),
                    new QuorumRoute(QuorumNode.LISTENER, 60_000, List.of()),
                    () -> 0,
                    Optional.of(new PortWatches(new SocketLoop(loop))));
            connections.connect(core);
            List<Voter.Endpoint> endpoints =
                    List.of(new Voter.Endpoint(QuorumNode.LISTENER, "127.0.0.1", server.getLocalPort()));

            connections.send(fetch(BOOTSTRAP_SERVER), endpoints);
            connections.send(fetch(LEADER), endpoints);
            Socket first = server.accept();
            Socket second = server.accept();
            Socket third = server.accept();
            server.close();
            first.close();
            second.close();
            third.close();

            assertThat(core.ended.take()).isEqualTo(LEADER);
        } finally {
            loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
        }
    }

    private static final class Core implements QuorumMember {
        private final BlockingQueue<Integer> ended = new LinkedBlockingQueue<>();

        @Override
        public QuorumInfo quorum() {
            return NOTHING;
        }

        @Override
        public void take(RaftInput event) {
            if (event instanceof RaftInput.Ended end) {
                ended.add(end.peer());
            }
        }

        @Override
        public void change(VoterChange change, Consumer<ApiError> reply) {
            throw new AssertionError("unexpected request to change the voters");
        }

        @Override
        public void reached(ReplicaKey voter, Optional<VersionRange> kraftVersions) {
            throw new AssertionError("unexpected answer from a future voter");
        }

        @Override
        public void answered(VoterChange change, ApiError result) {
            throw new AssertionError("unexpected answer to a change of voters");
        }
    }
}
