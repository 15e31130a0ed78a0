package io.ottla.broker.security.sasl;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.SaslAuthenticateRequest;
import java.util.List;

/**
 * Marks a connection whose certificate is not that of its user. If a listener demands a certificate besides the login, a
 * console shows its node's certificate, and says so in a tagged field of the login.
 *
 * <p>A principal builder could name such a connection by the certificate, and so give the user the node's rights. A
 * listener with a builder therefore refuses the connection's requests. Hiding the certificate from the builder would let
 * any client skip a builder's checks of certificates.
 */
public record BorrowedCertificate() {
    private static final int TAG = PrivateTags.BORROWED_CERTIFICATE;

    public static void mark(SaslAuthenticateRequest request) {
        request.unknownTaggedFields(List.of(new RawTaggedField(TAG, new byte[0])));
    }

    static boolean isIn(SaslAuthenticateRequest request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TAG);
    }
}
