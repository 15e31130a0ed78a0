package io.ottla.broker.cli.certificate;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;

/** A private key with its certificate. */
record Identity(PrivateKey key, byte[] certificate) {
    private static final int LINE_CHARS = 64;

    /** The key, then the certificate, as PEM text. Kafka's clients and librdkafka can read both from one file. */
    String pem() {
        return pem("PRIVATE KEY", key.getEncoded()) + pem("CERTIFICATE", certificate);
    }

    X509Certificate parsed() throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate));
    }

    static String pem(String kind, byte[] content) {
        String base64 = Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + kind + "-----\n" + base64 + "\n-----END " + kind + "-----\n";
    }
}
