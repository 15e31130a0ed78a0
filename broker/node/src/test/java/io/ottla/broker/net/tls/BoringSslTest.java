package io.ottla.broker.net.tls;

import static io.ottla.broker.net.tls.MemoryConnection.libraryOf;
import static io.ottla.broker.net.tls.TlsLibrary.BORING_SSL;
import static io.ottla.broker.net.tls.TlsLibrary.JAVA;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.node.NodeConfigs;
import java.nio.file.Path;
import java.security.Security;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that BoringSSL serves only the connections for which it does the same as Java. */
@Tag("full")
class BoringSslTest {
    private OpenSsl openssl;

    @BeforeEach
    void makeCertificates(@TempDir Path folder) throws Exception {
        openssl = new OpenSsl(folder);
        openssl.authority("ca");
        openssl.issue("ca", OpenSsl.BOTH_ROLES);
        BORING_SSL.choose();
    }

    @AfterEach
    void chooseJava() {
        JAVA.choose();
    }

    private TlsEndpoint open(String... lines) throws Exception {
        NodeConfig.Builder builder = NodeConfigs.builder()
                .set("listeners", "SSL://localhost:0")
                .set("ssl.keystore.type", "PEM")
                .set("ssl.keystore.location", openssl.path("node.pem"))
                .set("ssl.truststore.type", "PEM")
                .set("ssl.truststore.location", openssl.path("ca.pem"));
        for (String line : lines) {
            String[] parts = line.split("=", 2);
            builder.set(parts[0], parts[1]);
        }
        NodeConfig settings = builder.build();
        return TlsEndpoint.open(settings.tls(settings.configs()).getFirst(), Runnable::run);
    }

    private static SslHandler javaClient(TlsEndpoint from) {
        return from.toNode("localhost", 9092);
    }

    private static SslHandler node(TlsEndpoint from, String host) {
        return from.toNode(ByteBufAllocator.DEFAULT, host, 9092);
    }

    private static TlsLibrary serving(TlsEndpoint listener) {
        return serving(javaClient(listener), listener);
    }

    /** Checks that a connection works, and returns the library on the listener's side. */
    private static TlsLibrary serving(SslHandler client, TlsEndpoint listener) {
        try (MemoryConnection connection = new MemoryConnection(client, listener)) {
            assertThat(connection.failures).isEmpty();
            assertThat(connection.carriesBytes()).isTrue();
            return libraryOf(connection.serverEngine());
        }
    }

    private static String refusal(SslHandler client, TlsEndpoint listener) {
        try (MemoryConnection connection = new MemoryConnection(client, listener)) {
            assertThat(connection.carriesBytes()).isFalse();
            return connection.failures.toString();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aJavaClientGetsItsSuiteAndMayResumeAndChangeKeys(TlsLibrary library) throws Exception {
        library.choose();
        TlsEndpoint listener = open();
        SslHandler first = javaClient(listener);
        assertThat(serving(first, listener)).isEqualTo(library);

        SslHandler second = javaClient(listener);
        try (MemoryConnection connection = new MemoryConnection(second, listener)) {
            // In TLS 1.3, this asks for new keys.
            second.engine().beginHandshake();
            assertThat(connection.carriesBytes()).isTrue();
            assertThat(second.engine().getSession().getCreationTime())
                    .isEqualTo(first.engine().getSession().getCreationTime());
            SSLSession session = connection.serverEngine().getSession();
            assertThat(session.getCipherSuite()).isEqualTo("TLS_AES_256_GCM_SHA384");
            assertThat(listener.sessionOf(session).orElseThrow().principal()).hasToString("User:ANONYMOUS");
        }
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2, secp256r1, JAVA", "TLSv1.3, x448, JAVA", "TLSv1.3, secp521r1, BORING_SSL"})
    void theHelloDecides(String protocol, String group, TlsLibrary expected) throws Exception {
        TlsEndpoint listener = open();
        SslHandler client = javaClient(listener);
        SSLParameters offer = client.engine().getSSLParameters();
        offer.setProtocols(new String[] {protocol});
        offer.setNamedGroups(new String[] {group});
        client.engine().setSSLParameters(offer);

        assertThat(serving(client, listener)).isEqualTo(expected);
    }

    /** The record of one byte is too short for a hello, so Java waits for the next record. */
    @ParameterizedTest
    @ValueSource(bytes = {1, 100})
    void anUnfinishedHelloHasThirtySecondsInAll(byte recordBytes) throws Exception {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.pipeline().addLast(new AcceptedTls(open(), () -> {}));
        channel.advanceTimeBy(29, TimeUnit.SECONDS);
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {22, 3, 3, 0, recordBytes, 1}));
        assertThat(channel.isOpen()).isTrue();

        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isFalse();
        channel.releaseOutbound();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.provider=SunJSSE",
                "ssl.cipher.suites=TLS_AES_128_GCM_SHA256",
                "ssl.enabled.protocols=TLSv1.2",
                "ssl.protocol=TLSv1.2",
                "ssl.secure.random.implementation=DRBG",
                "ssl.client.auth=requested"
            })
    void aChoiceInTheSettingsMeansJava(String line) throws Exception {
        TlsEndpoint listener = open(line);

        assertThat(serving(listener)).isEqualTo(JAVA);
        assertThat(libraryOf(node(listener, "localhost").engine())).isEqualTo(JAVA);
    }

    @Test
    void aPolicyOfTheJvmOrMissingCodeMeansJava() throws Exception {
        // Java reads its policies only once, and must do so before they change.
        assertThat(serving(open())).isEqualTo(BORING_SSL);
        String disabled = Security.getProperty("jdk.tls.disabledAlgorithms");
        try {
            Security.setProperty("jdk.tls.disabledAlgorithms", disabled + ", x25519");
            assertThat(serving(open())).isEqualTo(JAVA);
        } finally {
            Security.setProperty("jdk.tls.disabledAlgorithms", disabled);
        }
        try {
            System.setProperty("jdk.tls.namedGroups", "secp384r1");
            assertThat(serving(open())).isEqualTo(JAVA);
        } finally {
            System.clearProperty("jdk.tls.namedGroups");
        }
        System.setProperty(BoringSsl.CODE_PROPERTY, openssl.path("missing.so"));
        assertThat(serving(open())).isEqualTo(JAVA);
    }

    @ParameterizedTest
    @CsvSource({
        "rsa:2048, BORING_SSL",
        "ec -pkeyopt ec_paramgen_curve:P-384, BORING_SSL",
        "ec -pkeyopt ec_paramgen_curve:P-521, BORING_SSL",
        "ed25519, JAVA"
    })
    void aRenewalMayBringAnyKindOfKey(String kind, TlsLibrary expected) throws Exception {
        TlsEndpoint other = open();
        TlsEndpoint listener = open();
        SSLEngine old;
        try (MemoryConnection before = new MemoryConnection(node(other, "localhost"), listener)) {
            old = before.serverEngine();
            openssl.run("openssl req -x509 -newkey " + kind + " -nodes -subj /CN=localhost -CA ca.pem -CAkey ca.key"
                    + " -keyout tls.key -out tls.crt && cat tls.key tls.crt > node.pem");
            listener.refresh(Instant.now());
            listener.refresh(Instant.now());
            assertThat(before.carriesBytes()).isTrue();
        }
        assertThat(ReferenceCountUtil.refCnt(old)).isZero();

        // The first attempt fails if only Java can check the key.
        new MemoryConnection(node(other, "localhost"), listener).close();
        SslHandler second = node(other, "localhost");
        assertThat(serving(second, listener)).isEqualTo(expected);
        assertThat(second.engine().getSession().getPeerCertificates()[0].getPublicKey())
                .isEqualTo(open().context().ownCertificate().orElseThrow().getPublicKey());
    }

    @Test
    void aNodeShowsItsCertificateWhenAsked() throws Exception {
        SslHandler client = node(open(), "localhost");

        assertThat(libraryOf(client.engine())).isEqualTo(BORING_SSL);
        assertThat(serving(client, open("ssl.client.auth=required"))).isEqualTo(JAVA);
    }

    @ParameterizedTest
    @EnumSource
    void nodesCheckHostNamesIfToldAndAuthoritiesAlways(TlsLibrary library) throws Exception {
        library.choose();
        TlsEndpoint listener = open();
        String anyHost = "ssl.endpoint.identification.algorithm=";
        assertThat(refusal(node(listener, "other.example"), listener))
                .contains("No name matching other.example", "it refused the certificate of this node");
        assertThat(serving(node(open(anyHost), "other.example"), listener)).isEqualTo(library);

        openssl.authority("stranger");
        TlsEndpoint wary = open(anyHost, "ssl.truststore.location=" + openssl.path("stranger.pem"));
        assertThat(refusal(node(wary, "localhost"), listener)).contains("an authority that is not trusted here");
    }
}
