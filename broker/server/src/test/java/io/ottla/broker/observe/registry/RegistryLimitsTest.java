package io.ottla.broker.observe.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.observe.web.HttpListener;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Slow and large requests take only their share of threads and memory. */
@Timeout(120)
class RegistryLimitsTest {

    @Test
    void aClientThatStopsInTheMiddleOfItsRequestLosesItsConnection() throws Exception {
        HttpListener server = HttpListener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start(Map.of(), new Exchanges(server.threads(), 1, 200));
        try (server;
                Socket client = new Socket(
                        InetAddress.getLoopbackAddress(), server.address().getPort())) {
            client.setSoTimeout(60_000);
            client.getOutputStream().write("GET / HT".getBytes(StandardCharsets.US_ASCII));

            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aRequestBeyondTheLimitGetsNoThread() {
        Exchanges exchanges = new Exchanges(Executors.newVirtualThreadPerTaskExecutor(), 1, 60_000);
        CompletableFuture<Void> done = new CompletableFuture<>();
        exchanges.execute(done::join);

        assertThatThrownBy(() -> exchanges.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        done.complete(null);
    }

    @Test
    void aLargeBodyWaitsForNoRoomAndSmallOnesNeedNone() throws Exception {
        Semaphore shared = new Semaphore(100_000);
        try (BodyRoom huge = new BodyRoom(shared, 100_000);
                BodyRoom next = new BodyRoom(shared, 100_000)) {
            huge.growTo(1_000_000);

            assertThat(next.read(new ByteArrayInputStream(new byte[1_000]))).hasSize(1_000);
            assertThatThrownBy(() -> next.read(new ByteArrayInputStream(new byte[50_000])))
                    .hasMessageContaining("Too many large");
        }
        assertThat(shared.availablePermits()).isEqualTo(100_000);
    }
}
