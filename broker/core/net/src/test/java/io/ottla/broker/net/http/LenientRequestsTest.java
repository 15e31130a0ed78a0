package io.ottla.broker.net.http;

import static io.ottla.broker.net.http.TestPort.response;
import static io.ottla.broker.net.http.TestPort.rest;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A port takes the requests that people write by hand, but no proxy can mistake where such a request ends. */
@Timeout(120)
class LenientRequestsTest {
    private static final String NEXT = "GET /smuggled HTTP/1.1\r\n\r\n";

    private final TestPort port = new TestPort(100, 32 << 20);

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    private String responsesTo(String bytes) throws IOException {
        Socket client = port.send("");
        client.getOutputStream().write(bytes.getBytes(ISO_8859_1));
        client.shutdownOutput();
        return rest(client);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /a HTTP/1.1\nHost: x\n\n",
                "GET /a HTTP/1.0\nConnection: keep-alive\n\n",
                "GET /a HTTP/1.1\r\nHost: x\r\n\n",
                "GET /a HTTP/1.1\r\nHidden: x\n\r\n",
                "GET /a HTTP/1.1 \r\n\r\n",
                "GET /a HTTP/1.1 \t\n\n"
            })
    void aRequestWithIrregularLinesIsTheLastOfItsConnection(String head) throws IOException {
        assertThat(responsesTo(head + NEXT))
                .startsWith("HTTP/1.1 200")
                .contains("Connection: close")
                .endsWith("\r\n\r\n/a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST /echo HTTP/1.1\r\nHidden: x\nContent-Length: 26\r\n\r\n",
                "POST /echo HTTP/1.1\r\nHidden: x\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
                "POST /echo HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1;x\na\r\n0\r\n\r\n",
                "POST /echo HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\n0\r\n\r\n",
                "POST /echo HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\n"
            })
    void aRequestWithABodyNeedsRegularLines(String request) throws IOException {
        assertThat(responsesTo(request + NEXT)).startsWith("HTTP/1.1 400").doesNotContain("HTTP/1.1 200");
    }

    @Test
    void aLineEndMayArriveInTwoParts() throws IOException {
        Socket client = port.send("GET /a HTTP/1.1\r");
        port.pass(0);
        client.getOutputStream().write("\n\r\nGET /b HTTP/1.1\r\n\r\n".getBytes(ISO_8859_1));

        assertThat(response(client)).isEqualTo("200 /a");
        assertThat(response(client)).isEqualTo("200 /b");
    }

    @ParameterizedTest
    @CsvSource({"/a?b=c|{d}^`\"<>\\, /a", "/a|{b}[c], /a|{b}[c]", "//a/b, /a/b", "///a, /a", "http://host/a?|, /a"})
    void aTargetMayHaveUnescapedCharactersAndSeveralSlashes(String target, String path) throws IOException {
        assertThat(response(port.send("GET " + target + " HTTP/1.1\n\n"))).isEqualTo("200 " + path);
    }

    @Test
    void anIdleConnectionOutlastsTheIdleTimeOfALoadBalancer() throws IOException {
        Socket client = port.send("GET /a HTTP/1.1\n\n");
        assertThat(response(client)).isEqualTo("200 /a");

        port.pass(601);

        assertThat(response(TestPort.send(client, "GET /b HTTP/1.1\n\n"))).isEqualTo("200 /b");
    }
}
