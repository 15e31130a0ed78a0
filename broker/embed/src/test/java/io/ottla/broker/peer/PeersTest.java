package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests {@link Peers}, which sends requests to other nodes. The other nodes are servers on free ports of the loopback
 * address.
 */
@Timeout(120)
class PeersTest {
    private static final int TIMEOUT_MS = 60_000;
    private static final PeerSettings SETTINGS = new PeerSettings(
            "test", PeerSettings.Limits.DEFAULTS, new PeerSettings.Times(TIMEOUT_MS, TIMEOUT_MS, 1, 1));

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<String> lookUps = Collections.synchronizedList(new ArrayList<>());
    private final PooledByteBufAllocator buffers = new PooledByteBufAllocator(true, 0, 1, 8192, 4, 0, 0, false);
    private final Peers peers = new Peers(new SocketLoop(loops.next(), buffers), SETTINGS, new Random(1), this::lookUp);

    /** Stands in for DNS. The host {@code second} has two addresses, and nothing listens at the first. */
    private InetAddress[] lookUp(String host) throws UnknownHostException {
        lookUps.add(host);
        InetAddress works = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        return switch (host) {
            case "works" -> new InetAddress[] {works};
            case "second" -> new InetAddress[] {InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), works};
            default -> throw new UnknownHostException(host);
        };
    }

    @AfterEach
    void end() throws Exception {
        peers.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    private Outcome<DescribeClusterResponse> describeCluster(String host, int port) throws Exception {
        CompletableFuture<Outcome<DescribeClusterResponse>> outcome = new CompletableFuture<>();
        peers.call(
                new PeerAddress(host, port),
                new PeerCall<>(
                        ApiKey.DESCRIBE_CLUSTER,
                        new VersionRange(0, 1),
                        version -> new DescribeClusterRequest(),
                        DescribeClusterResponse::read,
                        TIMEOUT_MS),
                outcome::complete);
        return outcome.get();
    }

    private static Refusal refusal(Outcome<DescribeClusterResponse> outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
        return ((Outcome.Refused<DescribeClusterResponse>) outcome).refusal();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    @Test
    void aBrokerAnswersIntoBuffersOfThePool() throws Exception {
        try (Ottla broker = Ottla.start()) {
            Endpoint endpoint = broker.endpoints().getFirst();
            for (int call = 0; call < 3; call++) {
                assertThat(describeCluster("second", endpoint.port())).satisfies(outcome -> {
                    Outcome.Answered<DescribeClusterResponse> answered =
                            (Outcome.Answered<DescribeClusterResponse>) outcome;
                    assertThat(answered.response().brokers())
                            .extracting(DescribeClusterResponse.DescribeClusterBroker::port)
                            .containsExactly(endpoint.port());
                });
            }
            assertThat(lookUps).containsExactly("second");
            PoolArenaMetric pool = buffers.metric().directArenas().getFirst();
            assertThat(loops.submit(pool::numActiveAllocations).get()).isZero();
            assertThat(pool.numAllocations()).isPositive();
        }
    }

    @Test
    void aClosedPortIsReportedAtOnceAndItsHostLookedUpEachTime() throws Exception {
        int port;
        try (ServerSocket socket = listen()) {
            port = socket.getLocalPort();
        }
        Refusal refusal = refusal(describeCluster("works", port));
        assertThat(refusal.cause()).isEqualTo(Refusal.Cause.UNREACHABLE);
        assertThat(refusal.detail()).as("without the address").doesNotContain(Integer.toString(port));
        while (lookUps.size() < 2) {
            assertThat(refusal(describeCluster("works", port)).cause()).isEqualTo(Refusal.Cause.UNREACHABLE);
        }
    }

    /** When a broker stops, some of its parts still send requests after the I/O loop has ended. */
    @Test
    void aClosedLoopRefusesCallsAtOnce() throws Exception {
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
        assertThat(describeCluster("works", 9092)).isEqualTo(new Outcome.Closed<>());
    }

    @Test
    void aPortThatCannotExistIsReportedAtOnce() throws Exception {
        assertThat(refusal(describeCluster("works", 70_000)).detail()).isEqualTo("there is no port 70000");
    }

    @Test
    void anUnknownNameIsReportedAtOnce() throws Exception {
        assertThat(refusal(describeCluster("nowhere", 9092)).cause()).isEqualTo(Refusal.Cause.UNKNOWN_HOST);
    }

    @Test
    void aServerThatExpectsTlsIsRecognised() throws Exception {
        try (SSLServerSocket server = (SSLServerSocket)
                SSLContext.getDefault().getServerSocketFactory().createServerSocket()) {
            server.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0));
            Thread.ofVirtual().start(() -> {
                try (Socket accepted = server.accept()) {
                    accepted.getInputStream().read();
                } catch (IOException e) {
                    // The handshake fails, but the client has got its answer by then.
                }
            });
            assertThat(refusal(describeCluster("works", server.getLocalPort())).detail())
                    .isEqualTo("it expects TLS");
        }
    }

    @Test
    void aServerThatSpeaksHttpIsRecognised() throws Exception {
        try (ServerSocket server = listen()) {
            answerOnce(server, "HTTP/1.1 400 Bad Request\r\n\r\n");
            assertThat(refusal(describeCluster("works", server.getLocalPort())).detail())
                    .isEqualTo("it speaks HTTP");
        }
    }

    @Test
    void aServerThatHangsUpIsReportedAtOnce() throws Exception {
        try (ServerSocket server = listen()) {
            answerOnce(server, "");
            assertThat(refusal(describeCluster("works", server.getLocalPort())).cause())
                    .isEqualTo(Refusal.Cause.NO_GREETING);
        }
    }

    private static void answerOnce(ServerSocket server, String answer) {
        Thread.ofVirtual().start(() -> {
            try (Socket accepted = server.accept()) {
                accepted.getInputStream().read();
                accepted.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }
}
