package io.ottla.broker.cli.certificate;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * Finds the way from a server's certificate to a root, and checks it as a client does.
 *
 * @param known certificates in any order, which may be outdated or unrelated
 * @param trusted the only roots that count; empty to take any of the known ones, or else one that Java trusts
 */
record Chains(Collection<X509Certificate> known, List<X509Certificate> trusted, Instant now) {
    /** Java's name for the key exchange of TLS 1.3. */
    private static final String ANY_KEY = "UNKNOWN";

    /** @throws GeneralSecurityException when clients would refuse the certificate */
    HostCertificate complete(PrivateKey key, X509Certificate own, String origin) throws GeneralSecurityException {
        if (isRoot(own) || own.getBasicConstraints() >= 0) {
            throw new GeneralSecurityException(
                    "it is self-signed or an authority's (CA:TRUE), and such a key goes to no node");
        }
        Optional<HostCertificate> found = build(key, own, origin, trusted.isEmpty() ? known : trusted);
        if (found.isEmpty() && trusted.isEmpty()) {
            // Public authorities, such as Let's Encrypt, deliver a chain without its root.
            found = build(key, own, origin, rootsOfJava());
        }
        if (found.isEmpty()) {
            throw new GeneralSecurityException(obstacle(own));
        }
        return found.get();
    }

    /** Returns nothing if no chain leads to a root among these authorities. */
    private Optional<HostCertificate> build(
            PrivateKey key, X509Certificate own, String origin, Collection<X509Certificate> authorities)
            throws GeneralSecurityException {
        Set<TrustAnchor> roots = authorities.stream()
                .filter(each -> isValid(each) && isRoot(each))
                .map(each -> new TrustAnchor(each, null))
                .collect(Collectors.toSet());
        if (roots.isEmpty()) {
            return Optional.empty();
        }
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(own);
        PKIXBuilderParameters rules = new PKIXBuilderParameters(roots, target);
        rules.setRevocationEnabled(false);
        rules.setDate(Date.from(now));
        rules.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(known)));
        try {
            var way = (PKIXCertPathBuilderResult)
                    CertPathBuilder.getInstance("PKIX").build(rules);
            X509Certificate[] chain = way.getCertPath().getCertificates().stream()
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new);
            TrustManagerFactory client = TrustManagerFactory.getInstance("PKIX");
            client.init(new CertPathTrustManagerParameters(rules));
            ((X509TrustManager) client.getTrustManagers()[0]).checkServerTrusted(chain, ANY_KEY);
            return Optional.of(new HostCertificate(
                    key, List.of(chain), way.getTrustAnchor().getTrustedCert(), origin));
        } catch (CertPathBuilderException noChain) {
            return Optional.empty();
        }
    }

    private static List<X509Certificate> rootsOfJava() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }

    /** Follows the names of the issuers to the cause of a failure, since Java tells none. */
    private String obstacle(X509Certificate own) throws GeneralSecurityException {
        List<X509Certificate> issuers = Stream.of(known, trusted, rootsOfJava())
                .flatMap(Collection::stream)
                .toList();
        Set<X509Certificate> seen = new HashSet<>();
        X509Certificate link = own;
        while (seen.add(link)) {
            String subject = link.equals(own) ? "it" : "its authority " + link.getSubjectX500Principal();
            if (link.hasUnsupportedCriticalExtension()) {
                return subject + " has a critical extension that Java's clients refuse, among "
                        + link.getCriticalExtensionOIDs() + "; get a certificate without that extension";
            }
            if (!isValid(link)) {
                Instant end = link.getNotAfter().toInstant();
                return subject
                        + (end.isBefore(now)
                                ? " expired at " + end
                                : " is valid only from " + link.getNotBefore().toInstant());
            }
            X500Principal name = link.getIssuerX500Principal();
            Optional<X509Certificate> issuer = issuers.stream()
                    .filter(each -> each.getSubjectX500Principal().equals(name))
                    .max(Comparator.comparing(this::isValid).thenComparing(Chains::isRoot));
            if (issuer.isEmpty()) {
                return "the certificate of the authority " + name + " is missing; add its file";
            }
            link = issuer.get();
        }
        return trusted.isEmpty() || trusted.contains(link)
                ? "its chain has a wrong signature, a weak algorithm, or an issuer that may not sign it"
                : "the cluster does not trust " + link.getSubjectX500Principal()
                        + "; first append that root to ca.pem: in the cluster's folder, on each node, and at each client";
    }

    private boolean isValid(X509Certificate certificate) {
        return !now.isBefore(certificate.getNotBefore().toInstant())
                && !now.isAfter(certificate.getNotAfter().toInstant());
    }

    /** The names alone do not tell. When a root gets a new key, each key certifies the other under the same name. */
    private static boolean isRoot(X509Certificate certificate) {
        if (!certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException byAnotherKey) {
            return false;
        }
    }
}
