package io.ottla.broker.control.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A stopping broker, which is one of three voters, finds out if the other two still run. */
@Timeout(120)
class RunningVotersTest {
    private static final String LISTENER = "CONTROLLER";
    private static final long POLL_MS = 10;

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private volatile QuorumInfo quorum;
    private final RunningVoters voters = new RunningVoters(
            () -> quorum,
            "cluster",
            1,
            LISTENER,
            new Peers(loops.next(), PeerSettings.defaults("test"), new Random(1)));

    @AfterEach
    void end() throws Exception {
        voters.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    private static QuorumInfo quorum(QuorumInfo.Replica... others) {
        List<QuorumInfo.Replica> all = new ArrayList<>(List.of(others));
        all.add(voter(1, 1));
        return new QuorumInfo(OptionalInt.empty(), 5, OptionalLong.empty(), all, List.of());
    }

    private static QuorumInfo.Replica voter(int id, int port) {
        ListenerEndpoint endpoint = new ListenerEndpoint(LISTENER, "127.0.0.1", port, (short) 0);
        return new QuorumInfo.Replica(id, new Uuid(id, id), List.of(endpoint), -1, -1, -1);
    }

    @Test
    void aVoterHasStoppedWhenItsPortRefuses() throws Exception {
        try (ServerSocket silent = listen();
                ServerSocket second = listen();
                ServerSocket third = listen()) {
            second.close();
            third.close();
            quorum = quorum(voter(2, second.getLocalPort()), voter(3, third.getLocalPort()));
            assertThat(voters.mayHaveMajority()).as("before any answer").isTrue();
            while (voters.mayHaveMajority()) {
                Thread.sleep(POLL_MS);
            }

            quorum = quorum(voter(4, silent.getLocalPort()), voter(3, third.getLocalPort()));
            assertThat(voters.mayHaveMajority()).as("with a silent voter").isTrue();
        }
    }
}
