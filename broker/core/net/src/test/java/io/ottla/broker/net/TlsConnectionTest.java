package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsLibrary;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.refusal.RefusalLog;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.log.read.LogSlice;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests requests and responses over TLS. */
@Timeout(120)
@Tag("full")
class TlsConnectionTest {
    @TempDir
    static Path stores;

    private static TlsEndpoints tls;
    private static TlsEndpoints boringSsl;

    @TempDir
    Path folder;

    @BeforeAll
    static void makeCertificates() throws Exception {
        TestStores made = new TestStores(stores);
        Path keys = made.keys("broker");
        Path trusted = made.certificate(keys);
        tls = TlsEndpoints.open(List.of(TestStores.settings(keys, trusted, ClientAuth.REQUESTED)));
        TlsLibrary.BORING_SSL.choose();
        boringSsl = TlsEndpoints.open(List.of(TestStores.settings(keys, trusted, ClientAuth.NONE)));
    }

    @AfterAll
    static void close() {
        TlsLibrary.JAVA.choose();
        tls.close();
        boringSsl.close();
    }

    private static TlsEndpoint listener(TlsLibrary library) {
        return (library == TlsLibrary.JAVA ? tls : boringSsl).of("SSL").orElseThrow();
    }

    /** One I/O loop serves both clients. It gets one byte of a TLS record from each client in turn. */
    @ParameterizedTest
    @EnumSource
    void clientsOfOneLoopGetTheirOwnBytesWhereverRecordsAreCut(TlsLibrary library) throws Exception {
        try (TestServer server = new TestServer(listener(library));
                TlsClient one = new TlsClient(server.address(), tls.of("SSL").orElseThrow());
                TlsClient other = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            ByteBuffer first = ByteBuffer.wrap(one.encrypt(frame("echo " + "1".repeat(700))));
            ByteBuffer second = ByteBuffer.wrap(other.encrypt(frame("echo " + "2".repeat(700))));
            while (first.hasRemaining() || second.hasRemaining()) {
                one.sendRaw(first, 1);
                other.sendRaw(second, 1);
            }
            assertThat(one.readText()).isEqualTo("echo " + "1".repeat(700));
            assertThat(other.readText()).isEqualTo("echo " + "2".repeat(700));
        }
    }

    @ParameterizedTest
    @EnumSource
    void manyRecordsInOneReadKeepTheirOrderWhileReadingIsPaused(TlsLibrary library) throws Exception {
        try (TestServer server = new TestServer(listener(library));
                TlsClient client = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            ByteArrayOutputStream records = new ByteArrayOutputStream();
            int requests = 2 * InFlightLimits.CONNECTION_REQUESTS_MAX;
            for (int request = 0; request < requests; request++) {
                records.writeBytes(client.encrypt(frame("request " + request)));
            }
            client.sendRaw(ByteBuffer.wrap(records.toByteArray()), records.size());
            for (int request = 0; request < requests; request++) {
                Exchange exchange = server.next();
                assertThat(TestServer.text(exchange)).isEqualTo("request " + request);
                exchange.answer(RawResponse.of("answer " + request));
                assertThat(client.readText()).isEqualTo("answer " + request);
            }
        }
    }

    /** Python's asyncio keeps its socket open after {@code close_notify}, and waits for the server. */
    @ParameterizedTest
    @EnumSource
    void closeNotifyEndsTheConnection(TlsLibrary library) throws Exception {
        try (TestServer server = new TestServer(listener(library));
                TlsClient client = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            client.send("echo");
            assertThat(client.readText()).isEqualTo("echo");

            ByteBuffer closeNotify = ByteBuffer.wrap(client.closeNotify());
            client.sendRaw(closeNotify, closeNotify.remaining());

            client.awaitEndOfSocket();
        }
    }

    /** A producer with {@code acks=0} closes its connection right after its last requests. */
    @ParameterizedTest
    @EnumSource
    void requestsBeforeCloseNotifyAreHandledEvenIfReadingIsPaused(TlsLibrary library) throws Exception {
        try (TestServer server = new TestServer(listener(library));
                TlsClient client = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            client.send("echo");
            assertThat(client.readText()).isEqualTo("echo");
            int requests = 2 * InFlightLimits.CONNECTION_REQUESTS_MAX;
            ByteArrayOutputStream frames = new ByteArrayOutputStream();
            for (int request = 0; request < requests; request++) {
                frames.writeBytes(frame("request " + request));
            }
            ByteArrayOutputStream records = new ByteArrayOutputStream();
            records.writeBytes(client.encrypt(frames.toByteArray()));
            records.writeBytes(client.closeNotify());
            client.sendRaw(ByteBuffer.wrap(records.toByteArray()), records.size());

            for (int request = 0; request < requests; request++) {
                Exchange exchange = server.next();
                assertThat(TestServer.text(exchange)).isEqualTo("request " + request);
                exchange.answer(new Answer.Nothing(0));
            }
            client.awaitEndOfSocket();
        }
    }

    /** Without a limit, the encrypted copy of all responses would be in memory. */
    @ParameterizedTest
    @EnumSource
    void aClientThatDoesNotReadHoldsFewPiecesOfRecordsInMemory(TlsLibrary library) throws Exception {
        StoredRecords stored = new StoredRecords(new FileDisk(), folder.resolve("t-0"));
        long offset = stored.append(20_000_000, new Random(1));
        LogSlice expected = stored.slice(offset);
        byte[] bytes = StoredRecords.bytes(expected);
        expected.release();
        try (TestServer server = new TestServer(listener(library));
                TlsClient client = new TlsClient(server.address(), tls.of("SSL").orElseThrow());
                TlsClient other = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            List<Exchange> fetches = new ArrayList<>();
            for (int request = 0; request < 3; request++) {
                client.send("fetch");
                fetches.add(server.next());
            }
            for (Exchange fetch : fetches) {
                fetch.answer(new Answer.Send(StoredRecords.response(List.of(stored.slice(offset))), 0));
            }
            other.send("echo still here");
            assertThat(other.readText()).isEqualTo("echo still here");
            assertThat(server.bufferBytes()).isLessThan(8 << 20);
            for (int request = 0; request < 3; request++) {
                assertThat(StoredRecords.records(client.read())).containsExactly(ByteBuffer.wrap(bytes));
            }
        }
        stored.close();
    }

    /** Each response is encrypted and written by itself, until the socket takes only a part of one. */
    @ParameterizedTest
    @EnumSource
    void smallResponsesArriveWholeAfterTheSocketWasFull(TlsLibrary library) throws Exception {
        String filler = "x".repeat(15_000);
        try (TestServer server = new TestServer(listener(library));
                TlsClient client = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            int responses = 0;
            client.send("request");
            // The server stops taking requests when many responses wait behind the full socket.
            for (Exchange next = server.next(); next != null; next = server.requests.poll(1, TimeUnit.SECONDS)) {
                next.answer(RawResponse.of(responses++ + filler));
                client.send("request");
            }
            for (int response = 0; response < responses; response++) {
                assertThat(client.readText()).isEqualTo(response + filler);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClientMayChangeKeysBetweenResponses(TlsLibrary library) throws Exception {
        try (TestServer server = new TestServer(listener(library));
                TlsClient client = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            // Around the size that fills a record of TLS.
            for (int bytes = TlsEndpoint.RECORD_BYTES - 20; bytes < TlsEndpoint.RECORD_BYTES + 20; bytes++) {
                String request = "echo" + "x".repeat(bytes);
                client.changeKeys();
                client.send(request);
                assertThat(client.readText()).isEqualTo(request);
            }
        }
    }

    @Test
    void theCertificateNamesTheUser() throws Exception {
        try (TestServer server = new TestServer(tls.of("SSL").orElseThrow());
                TlsClient client = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            client.send("request");
            Exchange request = server.next();
            assertThat(request.session().principal()).hasToString("User:CN=broker,O=example");
            request.answer(RawResponse.of("done"));
        }
    }

    @Test
    void aCertificateDoesNotReplaceALogin() throws Exception {
        Login strict = new Login() {
            @Override
            public int frameBytesMax() {
                return 1_000;
            }

            @Override
            public boolean admits(Exchange exchange, RequestHandler handler) {
                exchange.answer(
                        RawResponse.of("log in first, " + exchange.session().principal()));
                return false;
            }
        };
        try (TestServer server = new TestServer(tls.of("SSL").orElseThrow(), Optional.of(() -> strict));
                TlsClient client = new TlsClient(server.address(), tls.of("SSL").orElseThrow())) {
            client.send("echo");
            assertThat(client.readText()).isEqualTo("log in first, User:ANONYMOUS");
        }
    }

    @ParameterizedTest
    @EnumSource
    void plainBytesAreRefusedWithTheirCause(TlsLibrary library) throws Exception {
        try (TestServer server = new TestServer(listener(library));
                LogLines log = new LogLines(RefusalLog.class);
                FrameClient client = server.connect()) {
            client.send("a request in plain text");
            client.socket().getInputStream().readAllBytes();
            server.awaitConnections(0);
            assertThat(log.lines()).singleElement().asString().endsWith("it does not speak TLS, which this port needs");
        }
    }

    private static byte[] frame(String text) {
        return FrameClient.frame(text.getBytes(StandardCharsets.UTF_8));
    }
}
