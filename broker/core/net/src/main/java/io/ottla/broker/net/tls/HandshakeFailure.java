package io.ottla.broker.net.tls;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.ottla.broker.refusal.Cause;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains the failure of a TLS connection in a few words, for log lines and refusals. */
public final class HandshakeFailure {
    /** The alerts by which the other side refuses a certificate (RFC 8446), as Java and BoringSSL report them. */
    private static final Pattern REFUSED_CERTIFICATE = Pattern.compile("(?i)(?:alert: |_ALERT_)"
            + "(bad_certificate|unsupported_certificate|certificate_expired|certificate_unknown|unknown_ca)");

    /** OpenSSL refuses a certificate without encryption, so BoringSSL sees only a record that is too short. */
    private static final String UNENCRYPTED_ALERT = "BAD_PACKET_LENGTH";

    /** A client sends no certificate if it has none from an authority that the listener trusts. */
    private static final String NO_CERTIFICATE = "Empty client certificate chain";

    private static final String ADVICE = "; check the certificate's host names, dates and authority";

    private HandshakeFailure() {}

    /**
     * True if the other side closed the connection, or did not finish the handshake in time. This is usual for health
     * checks, which only look if the port is open.
     */
    public static boolean isSilence(Throwable failure) {
        Throwable root = root(failure);
        return root instanceof ClosedChannelException || root instanceof SslHandshakeTimeoutException;
    }

    /** A half sentence about the other side, such as "its certificate has expired". */
    public static String describe(Throwable failure) {
        Throwable root = root(failure);
        return switch (root) {
            case NotSslRecordException noTls -> "it does not speak TLS, which this port needs";
            case SslHandshakeTimeoutException late -> "it did not finish the TLS handshake in time";
            case ClosedChannelException closed -> "it closed the connection during the TLS handshake";
            case CertificateExpiredException expired -> "its certificate has expired: " + root.getMessage();
            case CertificateNotYetValidException early -> "its certificate is not valid yet: " + root.getMessage();
            case CertPathBuilderException untrusted -> "its certificate is from an authority that is not trusted here";
            default -> describe(String.valueOf(root.getMessage()));
        };
    }

    /** The cause for which a listener has refused a client. */
    public static Cause causeOf(Throwable failure) {
        Throwable root = root(failure);
        if (root instanceof NotSslRecordException) {
            return Cause.TLS_MISSING;
        }
        String message = String.valueOf(root.getMessage());
        if (REFUSED_CERTIFICATE.matcher(message).find() || message.contains(UNENCRYPTED_ALERT)) {
            return Cause.BROKER_CERTIFICATE;
        }
        boolean isOfCertificate = root instanceof CertificateException
                || root instanceof CertPathBuilderException
                || root instanceof CertPathValidatorException
                || message.contains(NO_CERTIFICATE);
        return isOfCertificate ? Cause.CLIENT_CERTIFICATE : Cause.TLS_FAILED;
    }

    private static String describe(String message) {
        Matcher alert = REFUSED_CERTIFICATE.matcher(message);
        if (alert.find()) {
            return "it refused the certificate of this node (" + alert.group(1).toLowerCase(Locale.ROOT) + ")" + ADVICE;
        }
        if (message.contains(UNENCRYPTED_ALERT)) {
            return "it probably refused the certificate of this node" + ADVICE;
        }
        return message.contains(NO_CERTIFICATE)
                ? "it has no certificate from an authority that is trusted here"
                : "TLS failed: " + message;
    }

    private static Throwable root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        return root;
    }
}
