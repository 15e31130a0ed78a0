package io.ottla.compat.budget;

import static io.ottla.compat.budget.HttpNode.CAREFUL;
import static io.ottla.compat.budget.HttpNode.CARELESS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.budget.HttpNode.Port;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * 10,000 connections that stall at an HTTP port take little memory, and a careful user is served meanwhile. The option
 * {@code -Dhttp.cases=REGEX} chooses cases.
 */
@Tag("long")
@Guarantee("careless-clients")
class StalledConnectionsTest {
    private static final int CONNECTIONS = 10_000;
    private static final long BYTES_MAX = 100_000_000;

    private final List<Socket> sockets = new ArrayList<>();

    enum Stage {
        PART_OF_HELLO,
        HELLO,
        /** The largest that needs none of the port's shared memory. */
        HEAD,
        LONG_HEAD,
        BODY
    }

    record Case(Port port, boolean hasTls, Stage stage) {
        @Override
        public String toString() {
            return port + (hasTls ? "/TLS/" : "/plain/") + stage;
        }
    }

    static Stream<Case> cases() {
        Stream<Case> plain = Stream.of(Port.values())
                .flatMap(port ->
                        Stream.of(Stage.HEAD, Stage.LONG_HEAD, Stage.BODY).map(stage -> new Case(port, false, stage)));
        Stream<Case> encrypted = Stream.of(Port.CONSOLE, Port.SCHEMAS)
                .flatMap(port -> Stream.of(Stage.PART_OF_HELLO, Stage.HELLO, Stage.HEAD, Stage.BODY)
                        .map(stage -> new Case(port, true, stage)));
        return Stream.concat(plain, encrypted)
                .filter(one -> one.toString().matches(System.getProperty("http.cases", ".*")));
    }

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aFloodTakesLittleMemoryAndOthersAreServed(Case flood, @TempDir Path folder) throws IOException {
        try (HttpNode node = new HttpNode(folder, flood.hasTls())) {
            List<Supplier<String>> requests = List.of(
                    () -> node.ask(Port.METRICS, CAREFUL, HttpCall.get("/readyz")),
                    () -> node.ask(flood.port(), CAREFUL, HttpCall.get(pageOf(flood.port()))));
            // Kafka's port responds a moment before the node is ready.
            Await.until(() -> requests.getFirst().get().startsWith("200"));
            assertThat(new Witness(requests).end().failures()).isEmpty();
            assertThat(node.ask(flood.port(), CARELESS, HttpCall.get(pageOf(flood.port()))))
                    .startsWith("200");
            long heapBefore = node.liveHeapBytes();
            long directBefore = node.directBytes();
            long residentBefore = node.residentBytes();

            Witness witness = new Witness(requests);
            long resident = stall(node, flood) - residentBefore;
            Witness.Seen seen = witness.end();

            resident = Math.max(resident, node.residentBytes() - residentBefore);
            long heap = node.liveHeapBytes() - heapBefore;
            long direct = node.directBytes() - directBefore;
            System.out.printf(
                    "%s adds %.0f MB resident, %.0f MB of live heap and %.0f MB of direct memory. %s%n",
                    flood, resident / 1e6, heap / 1e6, direct / 1e6, seen);
            assertThat(seen.failures()).isEmpty();
            assertThat(heap + direct).as("the memory in use").isLessThan(BYTES_MAX);
            assertThat(resident).as("the resident memory").isLessThan(BYTES_MAX);
        }
    }

    private static String pageOf(Port port) {
        return switch (port) {
            case CONSOLE -> "/api/now";
            case SCHEMAS -> "/subjects";
            case METRICS -> "/metrics";
            case TEST -> "/";
        };
    }

    /** Returns the node's highest resident memory. */
    private long stall(HttpNode node, Case flood) throws IOException {
        byte[] sent = bytesOf(node, flood);
        boolean isInHandshake = flood.stage() == Stage.PART_OF_HELLO || flood.stage() == Stage.HELLO;
        long resident = 0;
        for (int count = 0; count < CONNECTIONS; count++) {
            Socket plain = node.connectWithoutTls(flood.port(), CARELESS);
            sockets.add(plain);
            try {
                (isInHandshake ? plain : node.encrypt(plain, flood.port()))
                        .getOutputStream()
                        .write(sent);
            } catch (IOException evicted) {
                plain.close();
            }
            resident = count % 50 == 0 ? Math.max(resident, node.residentBytes()) : resident;
        }
        return resident;
    }

    private static byte[] bytesOf(HttpNode node, Case flood) throws IOException {
        String path = switch (flood.port()) {
            case CONSOLE -> "/api/topics/t/messages";
            case SCHEMAS -> "/subjects/s/versions";
            case METRICS -> "/livez";
            case TEST -> "/faults";
        };
        String head = new HttpCall("POST", path, "").head(CARELESS, 64_000);
        return switch (flood.stage()) {
            case PART_OF_HELLO -> Arrays.copyOf(new byte[] {22, 3, 1, 0x40, 0}, 16_000);
            case HELLO -> hello(node.tlsOf(flood.port()).orElseThrow().createSSLEngine());
            case HEAD -> (head + "A: " + "a".repeat(7_000)).getBytes(ISO_8859_1);
            case LONG_HEAD -> (head + "A: " + "a".repeat(60_000)).getBytes(ISO_8859_1);
            case BODY -> (head + "\r\n" + "a".repeat(60_000)).getBytes(ISO_8859_1);
        };
    }

    private static byte[] hello(SSLEngine client) throws IOException {
        client.setUseClientMode(true);
        ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), record);
        byte[] bytes = new byte[record.flip().remaining()];
        record.get(bytes);
        return bytes;
    }
}
