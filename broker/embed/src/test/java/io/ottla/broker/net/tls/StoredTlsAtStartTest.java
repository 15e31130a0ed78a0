package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.image.ConfigResource;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a restart lets no client in that the listener's dynamic TLS settings keep out. */
@Timeout(180)
@Tag("full")
class StoredTlsAtStartTest {
    private static final String BROKER = "broker,controller";

    /** With so many rounds for its password, a key store takes longer to open than a node takes to start. */
    private static final int SLOW_ROUNDS = 100_000;

    @TempDir
    private static Path folder;

    private static Path keys;
    private static Path trusted;
    private static SSLContext withoutCertificate;

    @TempDir
    private Path own;

    private final int port = FreePorts.pick();

    @BeforeAll
    static void makeCertificate() throws Exception {
        TestStores stores = new TestStores(folder);
        keys = stores.keys("node");
        trusted = stores.certificate(keys);
        withoutCertificate = TestStores.trusting(trusted);
    }

    private Settings.Builder settings(String roles, String listener) {
        return Settings.builder()
                .data(own.resolve("data"))
                .set("process.roles", roles)
                .set("listeners", listener + "://localhost:" + port)
                .set("listener.security.protocol.map", listener + ":SSL")
                .set("ssl.keystore.type", "PKCS12")
                .set("ssl.keystore.location", keys.toString())
                .set("ssl.keystore.password", TestStores.PASSWORD)
                .set("ssl.truststore.type", "PEM")
                .set("ssl.truststore.location", trusted.toString());
    }

    private BrokerConnection connectWithoutCertificate() throws IOException {
        return BrokerConnection.to(
                new InetSocketAddress("localhost", port),
                socket -> withoutCertificate.getSocketFactory().createSocket(socket, "localhost", port, true),
                Optional.empty(),
                120_000);
    }

    /** Starts a node, gives its listener these dynamic settings, and stops it. */
    private void store(Settings.Builder settings, String listener, Map<String, Object> values) throws IOException {
        Map<String, String> prefixed = new HashMap<>();
        values.forEach((key, value) -> prefixed.put("listener.name." + listener + "." + key, value.toString()));
        try (Ottla node = Ottla.start(settings.build());
                BrokerConnection connection = connectWithoutCertificate()) {
            var reply = Configs.change(connection, ConfigResource.broker(1), Configs.setting(prefixed), false);
            assertThat(reply.isOk()).as("%s", reply).isTrue();
        }
    }

    private Path slowCopyOfKeys() throws Exception {
        char[] password = TestStores.PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance(keys.toFile(), password);
        store.setEntry(
                "key",
                store.getEntry("key", new KeyStore.PasswordProtection(password)),
                new KeyStore.PasswordProtection(
                        password, "PBEWithHmacSHA256AndAES_256", new PBEParameterSpec(new byte[20], SLOW_ROUNDS)));
        Path copy = own.resolve("slow.p12");
        try (OutputStream out = Files.newOutputStream(copy)) {
            store.store(out, password);
        }
        return copy;
    }

    /** Connects as soon as the port is bound, as the clients of a restarting node do. */
    private String fateOfFirstClient() throws InterruptedException {
        while (true) {
            try (BrokerConnection connection = connectWithoutCertificate()) {
                return "admitted";
            } catch (ConnectException notBoundYet) {
                Thread.sleep(1);
            } catch (IOException refused) {
                return "refused";
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"'" + BROKER + "', ssl", "controller, controller"})
    void theFirstClientAfterARestartNeedsACertificate(String roles, String listener) throws Exception {
        Settings.Builder settings = settings(roles, listener);
        store(settings, listener, Map.of("ssl.client.auth", "required", "ssl.keystore.location", slowCopyOfKeys()));
        FutureTask<String> firstClient = new FutureTask<>(this::fateOfFirstClient);
        Thread.startVirtualThread(firstClient);

        try (Ottla node = Ottla.start(settings.build())) {
            assertThat(firstClient.get()).isEqualTo("refused");
        } finally {
            firstClient.cancel(true);
        }
    }

    @ParameterizedTest
    @CsvSource({"'" + BROKER + "', ssl", "controller, controller"})
    void aStoredDemandForCertificatesThatCannotApplyStopsTheStart(String roles, String listener) throws Exception {
        Settings.Builder settings = settings(roles, listener);
        Path lost = Files.copy(keys, own.resolve("lost.p12"));
        store(settings, listener, Map.of("ssl.client.auth", "required", "ssl.keystore.location", lost));
        Files.delete(lost);

        assertThatThrownBy(() -> Ottla.start(settings.build()).close())
                .isInstanceOf(BrokerStartException.class)
                .hasMessageContainingAll("cannot use its dynamic settings", "lost.p12");

        try (Ottla repaired =
                Ottla.start(settings.set("ssl.client.auth", "required").build())) {
            assertThat(fateOfFirstClient()).isEqualTo("refused");
        }
    }

    @Test
    void aStoredTrustStoreThatIsGoneStopsTheStart() throws Exception {
        Settings.Builder settings = settings(BROKER, "ssl").set("ssl.client.auth", "requested");
        Path lost = Files.copy(trusted, own.resolve("lost.pem"));
        store(settings, "ssl", Map.of("ssl.truststore.location", lost));
        Files.delete(lost);

        assertThatThrownBy(() -> Ottla.start(settings.build()).close())
                .isInstanceOf(BrokerStartException.class)
                .hasMessageContainingAll("cannot use its dynamic settings", "lost.pem");
    }

    @Test
    void theKeysOfTheFileStandInForAStoredKeyStoreThatIsGone() throws Exception {
        Settings.Builder settings = settings(BROKER, "ssl");
        Path lost = Files.copy(keys, own.resolve("lost.p12"));
        store(settings, "ssl", Map.of("ssl.keystore.location", lost));
        Files.delete(lost);

        try (Ottla node = Ottla.start(settings.build())) {
            assertThat(fateOfFirstClient()).isEqualTo("admitted");
        }
    }
}
