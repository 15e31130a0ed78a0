package io.ottla.broker.net.tls;

import io.ottla.broker.net.tls.CertificateTrial.Flaw;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Decides if this node may use a certificate. A start refuses the fatal flaws that {@link CertificateTrial} finds. A
 * renewal also refuses any flaw that the present certificate lacks. As in Kafka, a new certificate must keep the name
 * and the hosts of the old one, unless {@link TlsSettings.OwnCertificate} allows a change.
 */
final class OwnCertificates {
    /** The kinds of alternative names by which clients check a server: host names and IP addresses (RFC 5280). */
    private static final List<Integer> HOST_KINDS = List.of(2, 7);

    private OwnCertificates() {}

    /**
     * Returns the flaws that a node can start with.
     *
     * @throws TlsException when there is a fatal one
     */
    static List<Flaw> check(TlsContext context, Instant now) throws TlsException {
        List<Flaw> flaws = CertificateTrial.run(context, now);
        for (Flaw flaw : flaws) {
            if (flaw.isFatal()) {
                throw KeyStores.wrong(context.settings().keys(), flaw.why());
            }
        }
        return flaws;
    }

    /**
     * Returns the flaws that both certificates have.
     *
     * @throws TlsException when a running node may not change from one certificate to the other
     */
    static List<Flaw> checkChange(TlsContext before, TlsContext after, Instant now) throws TlsException {
        List<Flaw> flaws = check(after, now);
        List<Flaw> known = flaws.isEmpty() ? List.of() : CertificateTrial.run(before, now);
        for (Flaw flaw : flaws) {
            if (known.stream().noneMatch(old -> old.kind() == flaw.kind())) {
                throw KeyStores.wrong(after.settings().keys(), flaw.why());
            }
        }
        checkNames(before, after);
        return flaws;
    }

    private static void checkNames(TlsContext before, TlsContext after) throws TlsException {
        Optional<X509Certificate> old = before.ownCertificate();
        Optional<X509Certificate> own = after.ownCertificate();
        if (old.isEmpty() || own.isEmpty()) {
            return;
        }
        TlsSettings settings = after.settings();
        if (!settings.ownCertificate().mayChangeName()
                && !own.get().getSubjectX500Principal().equals(old.get().getSubjectX500Principal())) {
            throw KeyStores.wrong(
                    settings.keys(),
                    "its certificate is for " + own.get().getSubjectX500Principal() + " in place of "
                            + old.get().getSubjectX500Principal()
                            + "; restart the broker, or set ssl.allow.dn.changes=true");
        }
        List<String> lost = new ArrayList<>(hosts(old.get()));
        lost.removeAll(hosts(own.get()));
        if (!settings.ownCertificate().mayLoseHosts() && !lost.isEmpty()) {
            throw KeyStores.wrong(
                    settings.keys(),
                    "its certificate lacks the hosts " + lost + " of the present one"
                            + "; restart the broker, or set ssl.allow.san.changes=true");
        }
    }

    /** The certificate's host names, in lower case, and its IP addresses. */
    private static List<String> hosts(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> HOST_KINDS.contains((Integer) name.getFirst()))
                            .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
                            .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }
}
