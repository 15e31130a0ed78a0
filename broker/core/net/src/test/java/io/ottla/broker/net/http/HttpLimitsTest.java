package io.ottla.broker.net.http;

import static io.ottla.broker.net.http.TestPort.head;
import static io.ottla.broker.net.http.TestPort.post;
import static io.ottla.broker.net.http.TestPort.response;
import static io.ottla.broker.net.http.TestPort.rest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Slow and large requests take only their share of a port's connections, threads and memory. */
@Timeout(120)
class HttpLimitsTest {
    private static final String GET = "GET /a HTTP/1.1\n\n";
    private static final String GET_LARGE = "GET /large HTTP/1.1\n\n";
    private static final int MEMORY_BYTES = 200 << 10;

    private final TestPort port = new TestPort(10, MEMORY_BYTES);

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    @Test
    void aClientThatStopsInTheMiddleOfItsRequestLosesItsConnection() throws IOException {
        Socket inHead = port.send("GET / HT");
        Socket inBody = port.send(post("/echo", 5) + "a");

        assertThat(port.awaitResponse(inHead)).startsWith("408 the head of a request must arrive within");
        assertThat(port.awaitResponse(inBody)).startsWith("408 the body of a request must arrive within");
        assertThat(rest(inHead) + rest(inBody)).isEmpty();
    }

    @Test
    void aSilentConnectionIsClosed() throws IOException {
        Socket silent = port.send("");
        assertThat(response(port.send(GET))).isEqualTo("200 /a");

        port.pass(HttpLimits.IDLE_CHECKS + 1);

        assertThat(rest(silent)).isEmpty();
    }

    @Test
    void aClientThatDoesNotReadLosesItsConnection() throws IOException {
        Socket deaf = stalledReader();

        // The port reads nothing meanwhile. So a write fails only once the port has closed the connection.
        assertThatIOException().isThrownBy(() -> {
            while (!Thread.interrupted()) {
                port.pass(1);
                TestPort.send(deaf, "G");
            }
        });
    }

    @Test
    void aNewcomerTakesThePlaceOfTheConnectionThatHasStalledLongest() throws Exception {
        Socket handled = port.send(post("/held", 0));
        port.held.acquire();
        Socket longest = port.send("");
        Socket later = port.send("");
        for (int connections = 3; connections < 10; connections++) {
            port.send("");
        }

        assertThat(response(port.send(GET))).isEqualTo("200 /a");

        assertThat(rest(longest)).isEmpty();
        assertThat(response(TestPort.send(later, GET))).isEqualTo("200 /a");
        assertThat(handled.getInputStream().available()).isZero();
    }

    @Test
    void aRequestBeyondTheLimitGetsNoThread() throws Exception {
        for (int request = 0; request < 9; request++) {
            port.send(post("/held", 0));
        }
        port.held.acquire(9);

        assertThat(response(port.send(GET))).startsWith("503 this port handles at most 9 requests at once");
    }

    @Test
    void requestsWithBodiesLeaveThreadsToOthers() throws Exception {
        for (int request = 0; request < 8; request++) {
            port.send(post("/held", 1) + "a");
        }
        port.held.acquire(8);

        assertThat(response(port.send(post("/echo", 5)))).startsWith("503").contains("8 with a body");
        assertThat(response(port.send(GET))).isEqualTo("200 /a");
    }

    @Test
    void whileTheMemoryIsInUseOnlySmallRequestsAreServed() throws Exception {
        String large = "a".repeat(MEMORY_BYTES / 2);
        for (int request = 0; request < 2; request++) {
            port.send(post("/held", large.length()) + large);
            port.held.acquire();
        }
        String refusal = "503 this port has 200 KiB for large requests and responses";

        assertThat(response(port.send(post("/echo", 2) + "hi"))).isEqualTo("200 hi");
        assertThat(response(port.send(post("/echo", large.length()) + large))).startsWith(refusal);
        assertThat(response(port.send("GET / HTTP/1.1\nA: " + "a".repeat(30_000))))
                .startsWith(refusal);
        assertThat(port.awaitResponse(port.send(GET_LARGE))).startsWith(refusal);
    }

    @Test
    void responsesThatAreNotReadCountAsMemory() throws IOException {
        stalledReader();
        stalledReader();

        assertThat(response(port.send(post("/echo", 50_000) + "a".repeat(50_000))))
                .startsWith("503 this port has 200 KiB");
    }

    @Test
    void theLimitsFollowTheOpenFilesAndTheHeap() {
        assertThat(HttpLimits.of(100_000, 8L << 30)).isEqualTo(new HttpLimits(1_000, 32 << 20, 1_000));
        assertThat(HttpLimits.of(4_096, 128 << 20)).isEqualTo(new HttpLimits(128, 8 << 20, 1_000));
    }

    private Socket stalledReader() throws IOException {
        Socket deaf = port.send(GET_LARGE);
        assertThat(head(deaf)).startsWith("HTTP/1.1 200");
        return deaf;
    }
}
