package io.ottla.broker.cli.certificate;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What macOS and iOS demand of a server's certificate, even from a private authority. The source is Apple's article
 * 103769, "Requirements for trusted certificates in iOS 13 and macOS 10.15". Its remaining rule, that the host is in
 * the subjectAltName, holds for all certificates that {@code init} accepts.
 */
public final class AppleRules {
    private static final int DAYS_MAX = 825;
    private static final int RSA_BITS_MIN = 2048;
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String REFUSE = "Safari and other clients on macOS and iOS refuse a certificate that ";
    private static final String TOO_LONG = REFUSE + "is valid for more than " + DAYS_MAX + " days";

    private AppleRules() {}

    /**
     * Returns the time from now to the end of a certificate for {@code --days}. The validity begins before now, and
     * includes its last second, so the full 825 days from now would be too long.
     */
    public static Duration lifetime(int days) {
        Duration wanted = Duration.ofDays(days);
        return days == DAYS_MAX ? wanted.minus(CertificateFolder.EARLIER).minusSeconds(1) : wanted;
    }

    /** Returns the warning for {@code --days}, if one is due. */
    public static Optional<String> warning(int days) {
        return days > DAYS_MAX ? Optional.of(TOO_LONG + "; for them, give --days " + DAYS_MAX) : Optional.empty();
    }

    /** Returns a warning for each rule that a certificate breaks. */
    public static List<String> warnings(HostCertificate certificate) throws CertificateParsingException {
        X509Certificate own = certificate.own();
        List<String> warnings = new ArrayList<>();
        Duration valid = Duration.between(
                own.getNotBefore().toInstant(), own.getNotAfter().toInstant());
        if (valid.compareTo(Duration.ofDays(DAYS_MAX)) > 0) {
            warnings.add(TOO_LONG);
        }
        List<String> purposes = own.getExtendedKeyUsage();
        if (purposes == null || !purposes.contains(SERVER_AUTH)) {
            warnings.add(REFUSE + "lacks the extendedKeyUsage serverAuth");
        }
        if (certificate.chain().stream().anyMatch(each -> each.getSigAlgName().startsWith("SHA1"))) {
            warnings.add(REFUSE + "has a signature with SHA-1 in its chain");
        }
        if (Stream.concat(certificate.chain().stream(), Stream.of(certificate.root()))
                .anyMatch(each -> each.getPublicKey() instanceof RSAKey key
                        && key.getModulus().bitLength() < RSA_BITS_MIN)) {
            warnings.add(REFUSE + "has an RSA key of fewer than " + RSA_BITS_MIN + " bits in its chain");
        }
        return warnings;
    }
}
