package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla hot} meets a leader whose port takes connections, and answers nothing. */
@Tag("full")
@Timeout(120)
class HungBrokerTest {
    @Test
    void aHungBrokerIsAwaitedOnceAndBriefly() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, loopback)) {
            port = free.getLocalPort();
        }
        try (ServerSocket hung = new ServerSocket(0, 10, loopback);
                Ottla broker = Ottla.start(Settings.builder()
                        .temporaryData()
                        .set("listeners", "PLAINTEXT://127.0.0.1:" + port)
                        .set("advertised.listeners", "PLAINTEXT://127.0.0.1:" + hung.getLocalPort())
                        .build())) {
            createTopic(new InetSocketAddress(loopback, port));
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            PrintStream out = new PrintStream(bytes, true, UTF_8);
            long beganNanos = System.nanoTime();

            new HotProgram(out, out)
                    .run("hot", "--bootstrap-server=127.0.0.1:" + hung.getLocalPort() + ",127.0.0.1:" + port);

            assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isLessThan(Duration.ofSeconds(28));
            assertThat(bytes.toString(UTF_8)).contains("are incomplete: no response");
            assertThat(waitingConnections(hung)).isOne();
        }
    }

    private static void createTopic(InetSocketAddress address) throws IOException {
        var topic = new CreatableTopic().name("t").numPartitions(1).replicationFactor((short) 1);
        try (BrokerConnection connection = BrokerConnection.plain(address, 60_000)) {
            connection.ask(
                    BrokerCalls.ANY, new CreateTopicsRequest().topics(List.of(topic)), CreateTopicsResponse.class);
        }
    }

    private static int waitingConnections(ServerSocket server) throws IOException {
        server.setSoTimeout(100);
        for (int count = 0; ; count++) {
            try {
                server.accept().close();
            } catch (SocketTimeoutException none) {
                return count;
            }
        }
    }
}
