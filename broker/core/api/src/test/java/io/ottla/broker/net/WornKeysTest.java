package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.Features;
import io.ottla.broker.net.dispatch.DispatchServer;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsLibrary;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A connection on BoringSSL ends before its key has encrypted too much. Here the limit is 1 MiB. */
@Timeout(120)
@Tag("full")
class WornKeysTest {
    private static final String LIMITS = "jdk.tls.keyLimits";
    private static final String JAVAS_LIMITS = Security.getProperty(LIMITS);
    private static final String LARGE = "x".repeat(600_000);

    @TempDir
    static Path stores;

    private static TlsEndpoints java;
    private static TlsEndpoints boringSsl;

    @BeforeAll
    static void open() throws Exception {
        TestStores made = new TestStores(stores);
        Path keys = made.keys("broker");
        var settings = List.of(TestStores.settings(keys, made.certificate(keys), ClientAuth.NONE));
        java = TlsEndpoints.open(settings);
        TlsLibrary.BORING_SSL.choose();
        boringSsl = TlsEndpoints.open(settings);
        // Java has read the property by now, so its side never asks for new keys.
        Security.setProperty(LIMITS, "AES/GCM/NoPadding KeyUpdate 2^20");
    }

    @AfterAll
    static void close() {
        Security.setProperty(LIMITS, JAVAS_LIMITS);
        TlsLibrary.JAVA.choose();
        java.close();
        boringSsl.close();
    }

    private static TlsEndpoint of(TlsEndpoints library) {
        return library.of("SSL").orElseThrow();
    }

    @Test
    void aClientGetsItsAnswersBeforeItsConnectionIsClosed() throws Exception {
        try (TestServer server = new TestServer(of(boringSsl));
                TlsClient client = new TlsClient(server.address(), of(java))) {
            client.send("large");
            client.send("late");
            Exchange large = server.next();
            Exchange late = server.next();

            large.answer(RawResponse.of(LARGE + LARGE));
            assertThat(client.readText()).isEqualTo(LARGE + LARGE);
            late.answer(RawResponse.of("late"));

            assertThat(client.readText()).isEqualTo("late");
            server.awaitConnections(0);
        }
    }

    @Test
    void smallResponsesWearTheKeyToo() throws Exception {
        String request = "echo " + "x".repeat(10_000);
        try (TestServer server = new TestServer(of(boringSsl));
                TlsClient client = new TlsClient(server.address(), of(java))) {
            assertThatIOException().isThrownBy(() -> {
                for (int round = 0; round < 200; round++) {
                    client.send(request);
                    assertThat(client.readText()).isEqualTo(request);
                }
            });
            server.awaitConnections(0);
        }
    }

    @Test
    void aConnectionOnJavaStaysOpen() throws Exception {
        try (TestServer server = new TestServer(of(java));
                TlsClient client = new TlsClient(server.address(), of(java))) {
            for (int round = 0; round < 4; round++) {
                client.send("echo " + LARGE);
                assertThat(client.readText()).isEqualTo("echo " + LARGE);
            }
        }
    }

    @Test
    void aNodeConnectsAnewWithoutAFailedCall() throws Exception {
        SortedMap<String, Short> levels = new TreeMap<>();
        for (int i = 0; i < 10; i++) {
            levels.put(i + "f".repeat(5_000), (short) 1);
        }
        Features features = new Features(new TreeMap<>(), levels, 1);
        var handler = new ApiVersionsHandler(List.of(), new ApiVersionsHandler.Node("cluster", 1), () -> features);
        var call = new PeerCall<>(
                ApiKey.API_VERSIONS,
                ApiKey.API_VERSIONS.versions(),
                version -> new ApiVersionsRequest().clientSoftwareName("a").clientSoftwareVersion("1"),
                ApiVersionsResponse::read,
                60_000);
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        PeerSettings settings = PeerSettings.defaults("test").over(Optional.of(of(boringSsl)));
        try (DispatchServer server = new DispatchServer(List.of(handler), of(boringSsl));
                Peers peers = new Peers(loops.next(), settings, new Random(1))) {
            for (int round = 0; round < 60; round++) {
                CompletableFuture<Outcome<ApiVersionsResponse>> outcome = new CompletableFuture<>();
                peers.call(new PeerAddress("localhost", server.port()), call, outcome::complete);
                assertThat(outcome.get()).isInstanceOf(Outcome.Answered.class);
            }

            // 3 MB of answers, and about 0.5 MB for each connection.
            assertThat(server.connectionsAccepted()).isGreaterThanOrEqualTo(5);
        } finally {
            loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
        }
    }
}
