package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code ottla status} warns of a certificate near its end. */
@Tag("full")
@Timeout(120)
class StatusOfCertificateTest {
    @Test
    void theBrokerTellsOfItAndItsHandshakeShowsIt(@TempDir Path folder) throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker", "-startdate", "-90d", "-validity", "100");
        Path config = Files.write(
                folder.resolve("client.properties"),
                List.of(
                        "security.protocol=SSL",
                        "ssl.truststore.type=PEM",
                        "ssl.truststore.location=" + stores.certificate(keys)));
        try (Ottla broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SSL://localhost:0")
                .set("security.inter.broker.protocol", "SSL")
                .set("ssl.keystore.type", "PKCS12")
                .set("ssl.keystore.location", keys.toString())
                .set("ssl.keystore.password", TestStores.PASSWORD)
                .build())) {
            StatusRun.until(
                    1,
                    "certificate-expires: The certificate of broker 1 for the listener SSL expires in ",
                    broker.bootstrapServers(),
                    "--command-config=" + config);

            // Kafka tells nothing of itself, so the command goes by the handshake there.
            Endpoint at = broker.endpoints().getFirst();
            var shown = new Connector(ClientSecurity.read(config))
                    .askAny(List.of(new PeerAddress(at.host(), at.port())), BrokerConnection::certificate);
            assertThat(shown.orElseThrow().getSubjectX500Principal().getName()).startsWith("CN=broker");
        }
    }
}
