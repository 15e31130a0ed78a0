package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.DecoderException;
import java.security.cert.CertPathBuilderException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

/** Tests what log lines say about failed handshakes. */
class HandshakeFailureTest {
    @Test
    void aRefusedCertificateIsExplained() {
        assertThat(describe("(certificate_unknown) Received fatal alert: certificate_unknown"))
                .startsWith("it refused the certificate of this node (certificate_unknown)");
        assertThat(describe("(certificate_required) Empty client certificate chain"))
                .isEqualTo("it has no certificate from an authority that is trusted here");
        assertThat(HandshakeFailure.describe(new DecoderException(new CertPathBuilderException("no path"))))
                .isEqualTo("its certificate is from an authority that is not trusted here");
    }

    @Test
    void theUnencryptedAlertOfOpenSslIsExplained() {
        assertThat(describe("Unexpected plaintext alert received: Level: fatal; Alert: unknown_ca"))
                .startsWith("it refused the certificate of this node (unknown_ca)");
        assertThat(describe("error:10000070:SSL routines:OPENSSL_internal:BAD_PACKET_LENGTH"))
                .startsWith("it probably refused the certificate of this node");
    }

    @Test
    void anyOtherFailureKeepsItsMessage() {
        assertThat(describe("(handshake_failure) no cipher suites in common"))
                .isEqualTo("TLS failed: (handshake_failure) no cipher suites in common");
    }

    private static String describe(String message) {
        return HandshakeFailure.describe(new DecoderException(new SSLHandshakeException(message)));
    }
}
