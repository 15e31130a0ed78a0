package io.ottla.broker.peer.client;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Hands the certificates of a console's user to a broker, in a tagged field of SaslAuthenticate. The console connects
 * with its node's certificate, and sends this request first. From then on, the connection has the user's name and rights.
 *
 * <p>Kafka and Ottla up to 1.3.0 refuse the request, since no login has begun. The console then closes the connection. The
 * field has the user's certificate and those of its issuers, each in DER.
 */
public final class HandoverField {
    private static final int TAG = PrivateTags.HANDOVER;

    /** More than a handshake can carry by default. */
    private static final int BYTES_MAX = 64 << 10;

    private HandoverField() {}

    /** @throws IOException if the broker refuses */
    static void send(BrokerConnection connection, SSLSession user) throws IOException {
        SaslAuthenticateResponse response =
                connection.ask(BrokerCalls.ANY, requestFor(user.getPeerCertificates()), SaslAuthenticateResponse.class);
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            throw new IOException("it does not let this node act for a user with a certificate: "
                    + (error == ErrorCode.ILLEGAL_SASL_STATE
                            ? "it runs Kafka, or Ottla up to 1.3.0"
                            : Objects.requireNonNullElse(response.errorMessage(), error.name())));
        }
    }

    public static SaslAuthenticateRequest requestFor(Certificate... chain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            for (Certificate certificate : chain) {
                bytes.writeBytes(certificate.getEncoded());
            }
        } catch (CertificateEncodingException e) {
            throw new IOException("the user's certificate cannot be encoded", e);
        }
        return new SaslAuthenticateRequest()
                .authBytes(ByteBuffer.allocate(0))
                .unknownTaggedFields(List.of(new RawTaggedField(TAG, bytes.toByteArray())));
    }

    public static boolean isIn(SaslAuthenticateRequest request) {
        return fieldIn(request).isPresent();
    }

    /** Reads the certificates of a request that {@linkplain #isIn has the field}. The user's own comes first. */
    public static List<X509Certificate> certificatesIn(SaslAuthenticateRequest request) throws CertificateException {
        byte[] bytes = fieldIn(request).orElseThrow().data();
        if (bytes.length > BYTES_MAX) {
            throw new CertificateException("the certificates have more than " + BYTES_MAX + " bytes");
        }
        var chain = CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes));
        if (chain.isEmpty()) {
            throw new CertificateException("the request has no certificate");
        }
        return chain.stream().map(X509Certificate.class::cast).toList();
    }

    private static Optional<RawTaggedField> fieldIn(SaslAuthenticateRequest request) {
        return request.unknownTaggedFields().stream()
                .filter(field -> field.tag() == TAG)
                .findFirst();
    }
}
