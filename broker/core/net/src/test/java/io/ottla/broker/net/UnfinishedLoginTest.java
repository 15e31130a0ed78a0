package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that clients are disconnected if they do not finish their login in time. */
@Timeout(120)
@Tag("full")
class UnfinishedLoginTest {
    private static final long PATIENCE_MS = 2_000;
    private static final Optional<Supplier<Login>> LOGINS = Optional.of(OneWord::new);

    /** A login that succeeds when the client says "open". */
    private static final class OneWord implements Login {
        private boolean isOpen;

        @Override
        public int frameBytesMax() {
            return 1_000;
        }

        @Override
        public boolean admits(Exchange exchange, RequestHandler handler) {
            if (isOpen) {
                return true;
            }
            isOpen = TestServer.text(exchange).equals("open");
            if (isOpen) {
                exchange.begin(Session.ANONYMOUS);
            }
            exchange.answer(RawResponse.of("go on"));
            return false;
        }
    }

    @Test
    void clientsWithAnUnfinishedLoginAreDisconnected() throws Exception {
        try (TestServer server = new TestServer(Optional.empty(), LOGINS, PATIENCE_MS);
                FrameClient known = server.connect();
                FrameClient silent = server.connect();
                FrameClient halfWay = server.connect();
                FrameClient withinFrame = server.connect()) {
            known.send("open");
            known.readText();
            halfWay.send("a first message");
            halfWay.readText();
            withinFrame.sendBytes((byte) 0, (byte) 0, (byte) 1, (byte) 0, (byte) 7);

            for (FrameClient stranger : List.of(silent, halfWay, withinFrame)) {
                assertThat(stranger.isClosedByBroker()).isTrue();
            }
            server.awaitConnections(1);
            known.send("echo still here");
            assertThat(known.readText()).isEqualTo("echo still here");
        }
    }

    @Test
    void aClientWithoutAHandshakeIsDisconnected(@TempDir Path folder) throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        try (TlsEndpoints tls = TlsEndpoints.open(
                        List.of(TestStores.settings(keys, stores.certificate(keys), ClientAuth.NONE)));
                TestServer server = new TestServer(tls.of("SSL"), LOGINS, PATIENCE_MS);
                FrameClient silent = server.connect()) {
            assertThat(silent.isClosedByBroker()).isTrue();
            // The TLS handshake has a time limit even on listeners without logins.
            assertThat(tls.of("SSL").orElseThrow().forClient().getHandshakeTimeoutMillis())
                    .isBetween(1L, 30_000L);
        }
    }
}
