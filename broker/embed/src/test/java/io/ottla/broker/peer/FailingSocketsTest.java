package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.ottla.broker.Ottla;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A call ends although this node's own sockets or code fail, and later calls succeed. The other node is sound. */
@Tag("full")
class FailingSocketsTest {
    private static final int PATIENCE_MS = 20_000;
    private static final int LONG_MS = 10 * PATIENCE_MS;
    private static final PeerSettings SETTINGS =
            new PeerSettings("test", PeerSettings.Limits.DEFAULTS, new PeerSettings.Times(LONG_MS, LONG_MS, 1, 1));

    private static Ottla broker;

    /** The next sockets. Those after them are sound. */
    private final Queue<Supplier<Channel>> sockets = new ConcurrentLinkedQueue<>();

    private final Queue<RuntimeException> lookUpFailures = new ConcurrentLinkedQueue<>();
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final SocketLoop loop = new SocketLoop(
            loops.next(),
            ByteBufAllocator.DEFAULT,
            () -> sockets.isEmpty() ? new NioSocketChannel() : sockets.remove().get());
    private final Peers peers = new Peers(loop, SETTINGS, new Random(1), this::lookUp);
    private final PeerAddress node =
            new PeerAddress("other", broker.endpoints().getFirst().port());

    @BeforeAll
    static void startBroker() {
        broker = Ottla.start();
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @AfterEach
    void end() throws Exception {
        peers.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    private InetAddress[] lookUp(String host) {
        if (!lookUpFailures.isEmpty()) {
            throw lookUpFailures.remove();
        }
        return new InetAddress[] {InetAddress.getLoopbackAddress()};
    }

    private static Channel noFileLeft() {
        throw new ChannelException("Failed to open a socket.", new SocketException("Too many open files"));
    }

    private Outcome<DescribeClusterResponse> call(int timeoutMs, Runnable onLoop) {
        CompletableFuture<Outcome<DescribeClusterResponse>> outcome = new CompletableFuture<>();
        peers.call(
                node,
                new PeerCall<>(
                        ApiKey.DESCRIBE_CLUSTER,
                        new VersionRange(0, 1),
                        version -> {
                            if (loop.loop().inEventLoop()) {
                                onLoop.run();
                            }
                            return new DescribeClusterRequest();
                        },
                        DescribeClusterResponse::read,
                        timeoutMs),
                outcome::complete);
        return outcome.orTimeout(PATIENCE_MS, TimeUnit.MILLISECONDS).join();
    }

    private Outcome<DescribeClusterResponse> call() {
        return call(LONG_MS, () -> {});
    }

    private void awaitAnswer() {
        Await.until(() -> call() instanceof Outcome.Answered);
    }

    @Test
    void aCallWithoutASocketIsRefusedAtOnce() {
        sockets.add(FailingSocketsTest::noFileLeft);
        assertThat(call())
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.refusal().detail())
                                .isEqualTo("this node cannot open a socket: Too many open files"));
        awaitAnswer();
    }

    @Test
    void aCallIsRefusedAtOnceIfTheLookUpFailsUnexpectedly() {
        lookUpFailures.add(new IllegalStateException("the resolver is broken"));
        assertThat(call()).isInstanceOf(Outcome.Refused.class);
        awaitAnswer();
    }

    @Test
    void aCallEndsIfItsSocketCanNeitherSendNorClose() {
        sockets.add(() -> new NioSocketChannel() {
            @Override
            public ChannelFuture write(Object message) {
                throw new IllegalStateException("cannot send");
            }

            @Override
            public ChannelFuture close() {
                throw new IllegalStateException("cannot close");
            }
        });
        assertThat(call()).isInstanceOf(Outcome.Refused.class);
        awaitAnswer();
    }

    @Test
    void aCallEndsIfItsRequestCannotBeEncoded() {
        awaitAnswer();
        Outcome<DescribeClusterResponse> outcome = call(50, () -> {
            throw new OutOfMemoryError("no direct memory for the request");
        });
        assertThat(outcome).isInstanceOf(Outcome.TimedOut.class);
        awaitAnswer();
    }

    @Test
    void aPortWatchTriesAgainAfterItsOwnFailures() {
        lookUpFailures.add(new IllegalStateException("the resolver is broken"));
        sockets.add(FailingSocketsTest::noFileLeft);
        CompletableFuture<WatchedPort.State> state = new CompletableFuture<>();
        loop.execute(() -> new PortWatch(loop, node, this::lookUp, state::complete));
        assertThat(state).succeedsWithin(PATIENCE_MS, TimeUnit.MILLISECONDS).isEqualTo(WatchedPort.State.OPEN);
    }
}
