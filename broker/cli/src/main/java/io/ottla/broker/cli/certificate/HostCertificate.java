package io.ottla.broker.cli.certificate;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A node's private key with its certificates.
 *
 * @param chain the node's own certificate, followed by the intermediate ones
 * @param root the authority that clients must trust
 * @param origin the source of the certificate, for messages
 */
public record HostCertificate(PrivateKey key, List<X509Certificate> chain, X509Certificate root, String origin) {
    /** The key and the chain as PEM text. */
    public String pem() throws GeneralSecurityException {
        return Identity.pem("PRIVATE KEY", key.getEncoded()) + pemOf(chain);
    }

    public static String pemOf(List<X509Certificate> certificates) throws GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate each : certificates) {
            text.append(Identity.pem("CERTIFICATE", each.getEncoded()));
        }
        return text.toString();
    }

    public X509Certificate own() {
        return chain.getFirst();
    }

    /** The time at which the first of all certificates expires. It may be that of an authority. */
    public Instant validUntil() {
        return Stream.concat(chain.stream(), Stream.of(root))
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return "HostCertificate[" + origin + "]";
    }
}
