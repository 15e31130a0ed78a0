package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a client that resumes its TLS session. Java does not check the certificate of such a client again. */
@Tag("full")
@Timeout(180)
class ResumedSessionTest {
    private static final DateTimeFormatter END_DATE =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    @TempDir
    private Path folder;

    private void issueClientCertificate(Instant end) throws Exception {
        new OpenSsl(folder).run("""
                set -e
                printf '[ca]\\ndefault_ca=c\\n[c]\\ndatabase=index\\nserial=serial\\npolicy=p\\n[p]\\nCN=supplied\\n' > ca.cnf
                : > index
                echo 01 > serial
                openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=alice -keyout a.key -out a.csr
                openssl ca -batch -config ca.cnf -md sha256 -outdir . -cert ca.pem -keyfile ca.key -in a.csr -out a.crt \\
                  -enddate $END
                openssl pkcs12 -export -inkey a.key -in a.crt -out alice.p12 -passout pass:secret
                """.replace("$END", END_DATE.format(end)));
    }

    /** The context keeps the client's session for its next connection. */
    private SSLContext client(String protocol) throws Exception {
        char[] password = "secret".toCharArray();
        KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
        own.init(KeyStore.getInstance(folder.resolve("alice.p12").toFile(), password), password);
        KeyStore authorities = KeyStore.getInstance("PKCS12");
        authorities.load(null, null);
        authorities.setCertificateEntry(
                "ca",
                Pem.certificates(Files.readString(folder.resolve("ca.pem"))).getFirst());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(authorities);
        SSLContext context = SSLContext.getInstance(protocol);
        context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static boolean isServed(SSLContext client, int port) {
        try (BrokerConnection connection = BrokerConnection.to(
                new InetSocketAddress("localhost", port),
                socket -> client.getSocketFactory().createSocket(socket, "localhost", port, true),
                Optional.empty(),
                60_000)) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Returns clients that have connected before their certificate expired. A slow machine needs a longer life. */
    private List<SSLContext> clientsWithExpiredCertificate(int port, int lifeS) throws Exception {
        Instant end = Instant.now().plusSeconds(lifeS);
        issueClientCertificate(end);
        List<SSLContext> clients = List.of(client("TLSv1.2"), client("TLSv1.3"));
        // The second connection of a client resumes the session of its first.
        boolean haveConnected = clients.stream()
                .flatMap(client -> Collections.nCopies(2, client).stream())
                .allMatch(client -> isServed(client, port));
        Await.until(() -> Instant.now().isAfter(end.plusSeconds(1)));
        return haveConnected ? clients : clientsWithExpiredCertificate(port, 2 * lifeS);
    }

    @Test
    void aClientWhoseCertificateHasExpiredCannotResumeItsSession() throws Exception {
        OpenSsl openssl = new OpenSsl(folder);
        openssl.authority("ca");
        openssl.issue("ca", OpenSsl.BOTH_ROLES);
        Settings settings = Settings.builder()
                .temporaryData()
                .set("listeners", "SSL://localhost:0")
                .set("ssl.client.auth", "required")
                .set("ssl.keystore.type", "PEM")
                .set("ssl.keystore.location", openssl.path("node.pem"))
                .set("ssl.truststore.type", "PEM")
                .set("ssl.truststore.location", openssl.path("ca.pem"))
                .build();
        try (Ottla node = Ottla.start(settings)) {
            int port = node.endpoints().getFirst().port();

            List<SSLContext> clients = clientsWithExpiredCertificate(port, 3);

            assertThat(clients).map(client -> isServed(client, port)).containsExactly(false, false);
        }
    }
}
