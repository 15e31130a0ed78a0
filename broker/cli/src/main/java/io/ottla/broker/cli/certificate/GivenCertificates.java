package io.ottla.broker.cli.certificate;

import io.ottla.broker.net.tls.CoveredHosts;
import io.ottla.broker.net.tls.KeyFile;
import io.ottla.broker.net.tls.KeyPairs;
import io.ottla.controller.configdef.Secret;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The keys and certificates that a company's authority has delivered. They are matched by their content, so the names
 * and forms of the files do not matter.
 */
public final class GivenCertificates implements CertificateSource {
    /** Tools such as certbot make a folder for each host. */
    private static final int FOLDER_LEVELS = 2;

    private static final int SHOWN_MAX = 10;

    private final List<PrivateKey> keys = new ArrayList<>();
    private final Map<X509Certificate, Path> certificates = new LinkedHashMap<>();

    /** The files that could not be read, each with the cause. They matter only if a host lacks something. */
    private final List<String> unread = new ArrayList<>();

    /** The files of other kinds, such as requests and notes. */
    private final List<String> ignored = new ArrayList<>();

    private final Instant now;

    private GivenCertificates(Instant now) {
        this.now = now;
    }

    /** @param places files and folders */
    public static GivenCertificates read(List<Path> places, Secret password, Instant now) throws IOException {
        GivenCertificates given = new GivenCertificates(now);
        for (Path place : places) {
            try (Stream<Path> files = Files.walk(place, FOLDER_LEVELS, FileVisitOption.FOLLOW_LINKS)) {
                files.filter(Files::isRegularFile).sorted().forEach(file -> given.add(file, password));
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
        return given;
    }

    private void add(Path file, Secret password) {
        try {
            KeyFile content = KeyFile.read(file, password, "--password-file");
            if (content.isEmpty()) {
                ignored.add(file.toString());
            }
            keys.addAll(content.keys());
            content.certificates().forEach(each -> certificates.putIfAbsent(each, file));
        } catch (GeneralSecurityException e) {
            unread.add("cannot read " + file + ": " + e.getMessage());
        } catch (IOException e) {
            unread.add(RefusalReason.of(e));
        }
    }

    /** Prefers a certificate that is issued to this very host, and then the one that expires last. */
    @Override
    public HostCertificate of(String host, List<X509Certificate> trusted) throws GeneralSecurityException {
        List<X509Certificate> candidates = certificates.keySet().stream()
                .filter(each -> CoveredHosts.of(each).has(host))
                .sorted(Comparator.comparing((X509Certificate each) -> isIssuedTo(host, each))
                        .thenComparing(each -> each.getNotAfter().toInstant())
                        .reversed())
                .toList();
        Chains chains = new Chains(certificates.keySet(), trusted, now);
        List<String> causes = new ArrayList<>();
        for (X509Certificate candidate : candidates) {
            String file = certificates.get(candidate).toString();
            try {
                return chains.complete(keyOf(candidate), candidate, file);
            } catch (GeneralSecurityException e) {
                causes.add(file + ": " + e.getMessage());
            }
        }
        if (candidates.isEmpty()) {
            causes.add(otherHosts());
        }
        if (!ignored.isEmpty()) {
            causes.add("found no key or certificate in "
                    + String.join(", ", ignored.stream().limit(SHOWN_MAX).toList()));
        }
        unread.stream().limit(SHOWN_MAX).forEach(causes::add);
        throw new GeneralSecurityException(
                "found no usable certificate for " + host + ": " + String.join("; ", causes));
    }

    private static boolean isIssuedTo(String host, X509Certificate certificate) {
        return CoveredHosts.of(certificate).names().equals(List.of(host))
                || ("," + certificate.getSubjectX500Principal().getName(X500Principal.CANONICAL) + ",")
                        .contains(",cn=" + host + ",");
    }

    private PrivateKey keyOf(X509Certificate certificate) throws GeneralSecurityException {
        GeneralSecurityException failure = new GeneralSecurityException("its private key is in none of the files");
        for (PrivateKey key : keys) {
            try {
                if (KeyPairs.belongTogether(key, certificate.getPublicKey())) {
                    return key;
                }
            } catch (GeneralSecurityException unusableKey) {
                failure = unusableKey;
            }
        }
        throw failure;
    }

    private String otherHosts() {
        List<String> names = certificates.keySet().stream()
                .flatMap(each -> CoveredHosts.of(each).names().stream())
                .distinct()
                .limit(SHOWN_MAX)
                .toList();
        return "none has this host in its subjectAltName"
                + (names.isEmpty() ? "" : ", but there are some for " + String.join(", ", names));
    }
}
