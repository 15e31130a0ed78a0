package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.net.tls.TlsSettings.Store;
import io.ottla.controller.configdef.Secret;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a running node that gets a certificate from another authority. */
@Timeout(120)
@Tag("full")
class OtherAuthorityTest {
    private static final int BUFFER_BYTES = 64 * 1024;

    @TempDir
    private Path old;

    @TempDir
    private Path next;

    /** The files that the node reads. */
    @TempDir
    private Path used;

    @BeforeEach
    void makeCertificates() throws IOException {
        for (Path folder : List.of(old, next)) {
            new CertificateFolder(folder).make(List.of("localhost"), List.of("client"), Duration.ofDays(1), false);
        }
        use(old, "broker.pem");
        use(old, "ca.pem");
    }

    private void use(Path from, String file) throws IOException {
        Files.copy(from.resolve(file), used.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }

    private static TlsEndpoint open(Path folder, String keys, boolean isForNodes) throws TlsException {
        TlsSettings usual = TestStores.settings(folder, folder, ClientAuth.REQUIRED);
        return TlsEndpoint.open(
                new TlsSettings(
                        usual.listener(),
                        pem("ssl.keystore.", folder.resolve(keys)),
                        pem("ssl.truststore.", folder.resolve("ca.pem")),
                        usual.algorithms(),
                        usual.clientAuth(),
                        usual.principalRules(),
                        usual.endpointIdentification(),
                        new TlsSettings.OwnCertificate(isForNodes, false, false)),
                Runnable::run);
    }

    private static Store pem(String prefix, Path file) {
        return new Store(prefix, "PEM", file.toString(), Secret.NONE, Secret.NONE, Secret.NONE, Secret.NONE);
    }

    /** The endpoint uses changed files only when two refreshes in a row have read the same content. */
    private static void refresh(TlsEndpoint endpoint) {
        endpoint.refresh(Instant.now());
        endpoint.refresh(Instant.now());
    }

    @Test
    void newConnectionsUseTheOtherAuthorityAndOpenOnesGoOn() throws Exception {
        TlsEndpoint node = open(used, "broker.pem", false);
        SSLEngine client = client(old);
        SSLEngine server = node.forClient().engine();
        TrialHandshake.run(client, server);

        use(next, "broker.pem");
        use(next, "ca.pem");
        refresh(node);

        TrialHandshake.run(client(next), node.forClient().engine());
        assertThatThrownBy(
                        () -> TrialHandshake.run(client(old), node.forClient().engine()))
                .isInstanceOf(SSLHandshakeException.class);
        ByteBuffer record = ByteBuffer.allocate(BUFFER_BYTES);
        client.wrap(ByteBuffer.wrap(new byte[] {7}), record);
        ByteBuffer plain = ByteBuffer.allocate(BUFFER_BYTES);
        server.unwrap(record.flip(), plain);
        assertThat(plain.flip()).isEqualTo(ByteBuffer.wrap(new byte[] {7}));
    }

    /**
     * The other brokers trust the same authorities as this node. So they would refuse a certificate from an authority
     * that this node does not trust.
     */
    @Test
    void betweenBrokersTheAuthorityMustBeTrusted() throws Exception {
        TlsEndpoint node = open(used, "broker.pem", true);
        TlsContext before = node.context();

        use(next, "broker.pem");
        refresh(node);
        assertThat(node.context()).isSameAs(before);

        use(next, "ca.pem");
        refresh(node);
        assertThat(node.context()).isNotSameAs(before);
    }

    private static SSLEngine client(Path folder) throws TlsException {
        return open(folder, "client.pem", false).toNode("localhost", 9092).engine();
    }
}
