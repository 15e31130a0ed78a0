package io.ottla.broker.net.http;

import static io.ottla.broker.net.http.TestPort.head;
import static io.ottla.broker.net.http.TestPort.post;
import static io.ottla.broker.net.http.TestPort.response;
import static io.ottla.broker.net.http.TestPort.rest;
import static io.ottla.broker.net.http.TestPort.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A port speaks HTTP 1.0 and 1.1, and refuses all else at once. */
@Timeout(120)
class HttpProtocolTest {
    private static final String CHUNKED = "POST /echo HTTP/1.1\nTransfer-Encoding: chunked\n\n";

    private final TestPort port = new TestPort(100, 32 << 20);

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    @Test
    void requestsThatArriveTogetherAreAnsweredInOrder() throws IOException {
        Socket client = port.send(
                "GET /a HTTP/1.1\n\n" + post("/unread", 3) + "xyz" + post("/echo", 2) + "hi" + "GET /b HTTP/1.1\n\n");

        assertThat(response(client)).isEqualTo("200 /a");
        assertThat(response(client)).isEqualTo("200 /unread");
        assertThat(response(client)).isEqualTo("200 hi");
        assertThat(response(client)).isEqualTo("200 /b");
    }

    @Test
    void theResponseToHeadHasNoBody() throws IOException {
        Socket client = port.send("HEAD /abc HTTP/1.1\n\nHEAD /parts HTTP/1.1\n\nGET /b HTTP/1.1\n\n");

        assertThat(head(client)).contains("Content-Length: 4", "Date: ");
        assertThat(head(client)).startsWith("HTTP/1.1 200");
        assertThat(response(client)).isEqualTo("200 /b");
    }

    @Test
    void anOldClientKeepsItsConnectionOnlyIfItAsks() throws IOException {
        Socket client = port.send("GET /a HTTP/1.0\nConnection: keep-alive\n\nGET /b HTTP/1.0\n\n");

        assertThat(rest(client)).containsSubsequence("Connection: keep-alive", "/a", "Connection: close", "/b");
    }

    @Test
    void partsAreChunksExceptForAnOldClient() throws IOException {
        Socket client = port.send("GET /parts HTTP/1.1\n\nGET /parts HTTP/1.0\nConnection: keep-alive\n\n");

        assertThat(rest(client))
                .contains("\r\n\r\n3\r\none\r\n3\r\ntwo\r\n0\r\n\r\nHTTP/1.1 200")
                .endsWith("\r\n\r\nonetwo");
    }

    @Test
    void aClientThatExpectsItIsToldToContinue() throws IOException {
        Socket client = port.send("POST /echo HTTP/1.1\nExpect: 100-continue\nContent-Length: 2\n\n");

        assertThat(head(client)).startsWith("HTTP/1.1 100");
        assertThat(response(send(client, "hi"))).isEqualTo("200 hi");
    }

    @Test
    void aBodyMayComeInManyChunks() throws IOException {
        Socket client = port.send(CHUNKED + "2\nab\n".repeat(20_000) + "0\nTrailer: x\n\nGET /b HTTP/1.1\n\n");

        assertThat(response(client)).isEqualTo("200 " + "ab".repeat(20_000));
        assertThat(response(client)).isEqualTo("200 /b");
    }

    @Test
    void aClientThatClosesItsHalfGetsItsResponse() throws IOException {
        Socket client = port.send("GET /large HTTP/1.1\n\n");
        client.shutdownOutput();

        assertThat(rest(client).length()).isGreaterThan(TestPort.LARGE_BYTES);
    }

    @Test
    void aLineEndAfterABodyIsNoRequest() throws IOException {
        Socket client = port.send(post("/echo", 2) + "hi\n");
        client.shutdownOutput();

        assertThat(response(client)).isEqualTo("200 hi");
        assertThat(rest(client)).isEmpty();
    }

    @Test
    void aRequestWithoutAResponseEndsItsConnection() throws IOException {
        assertThat(rest(port.send("GET /silent HTTP/1.1\n\n"))).isEmpty();
    }

    static Stream<Arguments> refused() {
        return Stream.of(
                Arguments.of("414", "at most 64 KiB", "GET /" + "a".repeat(70_000)),
                Arguments.of("431", "64 KiB together", "GET / HTTP/1.1\nA: " + "a".repeat(300_000)),
                Arguments.of("431", "at most 100 headers", "GET / HTTP/1.1\n" + "A: a\n".repeat(101)),
                Arguments.of("431", "at most 100 headers", CHUNKED + "0\n" + "A: a\n".repeat(101)),
                Arguments.of("400", "speaks HTTP", "\0\0\0\17\0\22\0\0\n\n\0\5ottla"),
                Arguments.of("400", "not valid HTTP", "hello\n\n"),
                Arguments.of("400", "not valid HTTP", CHUNKED + "no size\n"),
                Arguments.of("400", "not valid HTTP", post("/echo", -1)),
                Arguments.of("400", "not valid HTTP", CHUNKED.replace("\n\n", "\nContent-Length: 1\n\n")),
                Arguments.of("400", "not a valid URI", "GET /%zz HTTP/1.1\n\n"),
                Arguments.of(
                        "400",
                        "no WebSockets",
                        "GET /a HTTP/1.1\nSec-WebSocket-Key1: 1\nSec-WebSocket-Key2: 2\n\nGET /b HTTP/1.1\n\n"),
                Arguments.of("404", "slash", "GET * HTTP/1.1\n\n"),
                Arguments.of("501", "chunked", "POST /echo HTTP/1.1\nTransfer-Encoding: gzip, chunked\n\n"));
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("refused")
    void aRefusalNamesItsReasonAndEndsTheConnection(String status, String reason, String request) throws IOException {
        assertThat(rest(port.send(request))).startsWith("HTTP/1.1 " + status).contains(reason);
    }

    @Test
    void chunksBeyondTheLimitOfTheBodyAreRefused() throws IOException {
        Socket client = port.send(CHUNKED + "100001\n" + "a".repeat(TestPort.BODY_BYTES_MAX + 1));

        assertThat(response(client)).startsWith("413").contains("1 MiB");
    }
}
