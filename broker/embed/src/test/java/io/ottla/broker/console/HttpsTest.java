package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.tls.OpenSsl;
import io.ottla.broker.net.tls.TestStores;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the console of a broker with TLS. The broker's certificate is signed by itself, and its trust store does not
 * have it.
 */
@Timeout(120)
@Tag("full")
class HttpsTest {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path folder;

    private Settings.Builder settings(String protocol, Path keys) {
        return Settings.builder()
                .temporaryData()
                .set("listeners", protocol + "://localhost:0")
                .set("security.inter.broker.protocol", protocol)
                .set("ssl.keystore.type", "PKCS12")
                .set("ssl.keystore.location", keys.toString())
                .set("ssl.keystore.password", TestStores.PASSWORD)
                .set("ottla.console.listener", ":0");
    }

    /** @param certificate the only one that the browser trusts */
    private static ConsoleUser user(Ottla broker, Path certificate) throws Exception {
        return new ConsoleUser(
                HttpClient.newBuilder()
                        .sslContext(TestStores.trusting(certificate))
                        .build(),
                "https://" + broker.consoleEndpoint().orElseThrow(),
                "admin",
                "secret-of-admin");
    }

    @Test
    void aBrokerWithTlsAndLoginsHasAConsoleWithBoth() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        Settings settings = settings("SASL_SSL", keys)
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.sasl_ssl.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required"
                                + " user_admin=\"secret-of-admin\";")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            ConsoleUser admin = user(broker, stores.certificate(keys));

            assertThat(admin.get("/").statusCode()).isEqualTo(200);
            assertThat(admin.get("/api/now").body()).contains("\"broker\":1", "\"level\":\"good\"");
            ConsoleUser wrong = new ConsoleUser(admin.browser(), admin.console(), "admin", "wrong");
            assertThat(wrong.get("/").statusCode()).isEqualTo(401);
        }
    }

    @Test
    void theAddressOfAConsoleOnAllInterfacesIsOneThatItsCertificateNames() throws Exception {
        new OpenSsl(folder)
                .run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=one"
                        + " -addext 'subjectAltName=DNS:*.kafka.example' -keyout key -out crt && openssl pkcs12"
                        + " -export -inkey key -in crt -out keys.p12 -passout pass:" + TestStores.PASSWORD);
        Settings settings = settings("SSL", folder.resolve("keys.p12"))
                .set("advertised.listeners", "SSL://one.kafka.example:9092")
                .set("ottla.console.listener", "0.0.0.0:0")
                .set("ottla.console.logins.listener", "SSL")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            assertThat(broker.consoleEndpoint().orElseThrow().host()).isEqualTo("one.kafka.example");
        }
    }

    @Test
    void aBrokerWithTlsAloneHasAConsoleWithoutLogins() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        try (Ottla broker = Ottla.start(settings("SSL", keys).build())) {
            assertThat(user(broker, stores.certificate(keys)).get("/api/now").body())
                    .contains("\"level\":\"good\"", "\"traffic\":[");
            assertThatThrownBy(() -> ConsoleUser.of(broker, "a", "b").get("/api/now"))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aRenewedCertificateHoldsForNewConnections() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        try (Ottla broker = Ottla.start(settings("SSL", keys).build())) {
            Path old = stores.certificate(keys);
            assertThat(user(broker, old).get("/api/now").statusCode()).isEqualTo(200);

            Path renewed = stores.certificate(stores.keys("broker"));

            long endNs = System.nanoTime() + PATIENCE_NS;
            while (!isAccepted(broker, renewed)) {
                assertThat(System.nanoTime()).as("the end of the patience").isLessThan(endNs);
                TimeUnit.MILLISECONDS.sleep(200);
            }
            // The console has to accept the new certificate of its own broker, too.
            assertThat(user(broker, renewed).get("/api/topics").statusCode()).isEqualTo(200);
        }
    }

    private static boolean isAccepted(Ottla broker, Path certificate) throws Exception {
        try {
            return user(broker, certificate).get("/").statusCode() == 200;
        } catch (SSLException refused) {
            return false;
        }
    }
}
