package io.ottla.broker.net.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.net.tls.TlsSockets;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class HttpsCloseTest {

    /** Python's asyncio keeps its socket open after {@code close_notify}, and waits for the server. */
    @Test
    void closeNotifyEndsTheConnectionAfterTheResponse(@TempDir Path folder) throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        Path certificate = stores.certificate(keys);
        try (TlsEndpoints tls = TlsEndpoints.open(List.of(TestStores.settings(keys, certificate, ClientAuth.NONE)));
                TestPort port = new TestPort(32, 1 << 20, tls.of("SSL").map(TlsSockets::new))) {
            boolean closesSocket = false;
            Socket encrypted = TestStores.trusting(certificate)
                    .getSocketFactory()
                    .createSocket(port.send(""), "localhost", 0, closesSocket);

            TestPort.send(encrypted, "GET /last HTTP/1.1\n\n").shutdownOutput();

            assertThat(TestPort.response(encrypted)).isEqualTo("200 /last");
            assertThat(TestPort.rest(encrypted)).isEmpty();
        }
    }
}
