package io.ottla.broker.control.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.Features;
import io.ottla.broker.api.discovery.NoCoordinators;
import io.ottla.broker.net.dispatch.DispatchServer;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that clients are offered only API versions that both this node and the active controller have. */
@Timeout(300)
class KnownControllerTest {
    private static final long POLL_MS = 20;
    private static final ApiKey API = ApiKey.FIND_COORDINATOR;
    private static final VersionRange OWN = new VersionRange(2, 5);

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final EventLoop loop = loops.next();
    private final Peers peers = new Peers(loop, PeerSettings.defaults("test"), new Random(1));
    private volatile Optional<ActiveNode> leader = Optional.empty();
    private final KnownController controller = new KnownController(peers, () -> leader);

    @AfterEach
    void stop() throws Exception {
        peers.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    /** A controller that has the given versions of the API. */
    private static DispatchServer serving(int lowest, int highest) throws IOException {
        return new DispatchServer(List.of(new ApiVersionsHandler(
                List.of(NoCoordinators.handler()),
                new ApiVersionsHandler.Node("cluster", 1),
                () -> new Features(new TreeMap<>(), new TreeMap<>(), -1),
                Optional.of((key, own) -> key == API ? new VersionRange(lowest, highest) : own))));
    }

    private void leads(int epoch, DispatchServer server) {
        leader = Optional.of(new ActiveNode(1, epoch, Optional.of(new PeerAddress("127.0.0.1", server.port()))));
    }

    private void awaitCommon(VersionRange expected) throws Exception {
        while (!controller.common(API, OWN).equals(expected)) {
            loop.submit(controller::now).get();
            Thread.sleep(POLL_MS);
        }
    }

    @Test
    void versionsThatTheControllerLacksAreNotOffered() throws Exception {
        assertThat(controller.common(API, OWN)).isEqualTo(OWN);
        try (DispatchServer older = serving(0, 3);
                DispatchServer newer = serving(4, 6)) {
            leads(1, older);
            awaitCommon(new VersionRange(2, 3));
            leads(2, newer);
            awaitCommon(new VersionRange(4, 5));
        }
        leader = Optional.of(new ActiveNode(2, 3, Optional.empty()));
        awaitCommon(OWN);
    }

    @Test
    void anApiThatTheControllerLacksIsNotOffered() throws Exception {
        try (DispatchServer without = new DispatchServer(List.of(new ApiVersionsHandler(
                List.of(),
                new ApiVersionsHandler.Node("cluster", 1),
                () -> new Features(new TreeMap<>(), new TreeMap<>(), -1))))) {
            leads(1, without);
            awaitCommon(VersionRange.EMPTY);
        }
    }
}
