package io.ottla.broker.cli.certificate;

import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.util.Base64;

/** A private key with its certificate. */
record Identity(PrivateKey key, byte[] certificate) {
    private static final int LINE_CHARS = 64;

    /** The key, then the certificate, as PEM text. Kafka's clients and librdkafka can read both from one file. */
    String pem() {
        return pem("PRIVATE KEY", key.getEncoded()) + pem("CERTIFICATE", certificate);
    }

    static String pem(String kind, byte[] content) {
        String base64 = Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + kind + "-----\n" + base64 + "\n-----END " + kind + "-----\n";
    }
}
