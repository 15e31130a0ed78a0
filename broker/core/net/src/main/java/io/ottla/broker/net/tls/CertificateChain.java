package io.ottla.broker.net.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** Sorts the certificates of a PEM file as TLS sends them. The file may have them in any order. */
final class CertificateChain {
    private CertificateChain() {}

    /**
     * The certificate of the key, followed by that of its issuer, and so on. Leaves out certificates that do not belong
     * to this chain. Empty if the key has no certificate.
     */
    static List<Certificate> of(PrivateKey key, List<Certificate> certificates) throws GeneralSecurityException {
        List<Certificate> others = new ArrayList<>(certificates);
        List<Certificate> chain = new ArrayList<>();
        for (Certificate certificate : certificates) {
            if (KeyPairs.belongTogether(key, certificate.getPublicKey())) {
                Certificate next = certificate;
                while (next != null) {
                    chain.add(next);
                    others.removeAll(List.of(next));
                    next = issuer(next, others);
                }
                return chain;
            }
        }
        return chain;
    }

    /** Returns null if none of the others has signed the certificate. */
    private static Certificate issuer(Certificate certificate, List<Certificate> others) {
        for (Certificate other : others) {
            if (isSignedBy(certificate, other)) {
                return other;
            }
        }
        return null;
    }

    private static boolean isSignedBy(Certificate certificate, Certificate other) {
        if (!((X509Certificate) certificate)
                .getIssuerX500Principal()
                .equals(((X509Certificate) other).getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(other.getPublicKey());
            return true;
        } catch (GeneralSecurityException byAnotherKey) {
            return false;
        }
    }
}
