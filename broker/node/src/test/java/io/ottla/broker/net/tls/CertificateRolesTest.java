package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.node.NodeConfigs;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A certificate is tried in each role that it will have, at a start as at a renewal. */
@Tag("full")
@Timeout(120)
class CertificateRolesTest {
    private final NodeConfig.Builder node = NodeConfigs.builder()
            .set("listeners", "OUTSIDE://:1,INSIDE://:2,CONTROLLER://:3")
            .set("listener.security.protocol.map", "OUTSIDE:SSL,INSIDE:SSL,CONTROLLER:SSL")
            .set("inter.broker.listener.name", "INSIDE")
            .set("controller.quorum.voters", "1@localhost:3,2@localhost:4")
            .set("ssl.client.auth", "required")
            .set("ssl.keystore.type", "PEM")
            .set("ssl.truststore.type", "PEM");

    private OpenSsl openssl;

    @BeforeEach
    void makeCertificates(@TempDir Path folder) throws Exception {
        openssl = new OpenSsl(folder);
        openssl.authority("ca");
        openssl.authority("other");
        openssl.issue("ca", OpenSsl.BOTH_ROLES);
        node.set("ssl.keystore.location", openssl.path("node.pem"))
                .set("ssl.truststore.location", openssl.path("ca.pem"));
    }

    private TlsEndpoint open(String listener) throws TlsException {
        NodeConfig settings = node.build();
        return TlsEndpoint.open(
                settings.tls(settings.configs()).stream()
                        .filter(tls -> tls.listener().equals(listener))
                        .findFirst()
                        .orElseThrow(),
                Runnable::run);
    }

    private boolean takesRenewal(String listener, String authority, String extension) throws Exception {
        TlsEndpoint endpoint = open(listener);
        TlsContext before = endpoint.context();
        openssl.issue(authority, extension);
        endpoint.refresh(Instant.now());
        endpoint.refresh(Instant.now());
        return endpoint.context() != before;
    }

    @ParameterizedTest
    @CsvSource({
        "INSIDE, ca, extendedKeyUsage=serverAuth, lacks clientAuth",
        "CONTROLLER, ca, extendedKeyUsage=serverAuth, lacks clientAuth",
        "CONTROLLER, ca, extendedKeyUsage=clientAuth, lacks serverAuth",
        "INSIDE, ca, keyUsage=keyAgreement, would refuse this node",
        "INSIDE, other, keyUsage=digitalSignature, authority that is not trusted",
        "CONTROLLER, other, keyUsage=digitalSignature, authority that is not trusted"
    })
    void aCertificateThatNodesWouldRefuseIsNeverUsed(String listener, String authority, String extension, String why)
            throws Exception {
        try (LogLines log = new LogLines(TlsEndpoint.class.getName())) {
            assertThat(takesRenewal(listener, authority, extension)).isFalse();
            assertThatThrownBy(() -> open(listener)).hasMessageContaining(why);
            assertThat(log.warnings()).singleElement().asString().contains(why);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OUTSIDE, required, serverAuth, true",
        "OUTSIDE, none, clientAuth, false",
        "INSIDE, none, serverAuth, true",
        "INSIDE, requested, serverAuth, false"
    })
    void onlyTheRolesOfTheListenerCount(String listener, String clientAuth, String purpose, boolean isTaken)
            throws Exception {
        node.set("ssl.client.auth", clientAuth);

        assertThat(takesRenewal(listener, "ca", "extendedKeyUsage=" + purpose)).isEqualTo(isTaken);
    }

    @ParameterizedTest
    @CsvSource({"ca, clientAuth, true", "ca, serverAuth, false", "other, clientAuth, false"})
    void aBrokerIsOnlyAClientOfTheControllers(String authority, String purpose, boolean isTaken) throws Exception {
        node.set("process.roles", "broker").set("node.id", "7").set("listeners", "INSIDE://:2");

        assertThat(takesRenewal("CONTROLLER", authority, "extendedKeyUsage=" + purpose))
                .isEqualTo(isTaken);
    }

    @Test
    void aBrokerStartsWithAWarningSinceItsControllersMayAskForNoCertificate() throws Exception {
        node.set("process.roles", "broker").set("node.id", "7").set("listeners", "OUTSIDE://:1,INSIDE://:2");
        openssl.issue("ca", "extendedKeyUsage=serverAuth");

        try (LogLines log = new LogLines(TlsEndpoint.class.getName())) {
            open("CONTROLLER");
            assertThat(log.warnings()).singleElement().asString().contains("lacks clientAuth");
        }
    }

    @Test
    void aSingleNodeStartsWithAWarningAndRenewsSuchACertificate() throws Exception {
        node.set("controller.quorum.voters", "1@localhost:3");
        openssl.issue("other", "extendedKeyUsage=serverAuth");

        try (LogLines log = new LogLines(TlsEndpoint.class.getName())) {
            assertThat(takesRenewal("INSIDE", "other", "extendedKeyUsage=serverAuth"))
                    .isTrue();
            assertThat(log.warnings()).first().asString().contains("lacks clientAuth");
        }
    }

    @Test
    void aKeyThatFitsNoCipherSuiteIsRefused() {
        node.set("ssl.cipher.suites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");

        assertThatThrownBy(() -> open("OUTSIDE")).hasMessageContaining("no client can connect with this key");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"DNS:localhost,otherName:1.2.3.4;INTEGER:1", "DNS:LocalHost"})
    void aRenewalHasToKeepOnlyTheHosts(String names) throws Exception {
        openssl.issue("ca", "subjectAltName=DNS:localhost,otherName:1.2.3.4;INTEGER:1");

        assertThat(takesRenewal("INSIDE", "ca", "subjectAltName=" + names)).isTrue();
    }
}
