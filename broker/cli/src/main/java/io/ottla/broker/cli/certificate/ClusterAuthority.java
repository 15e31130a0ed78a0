package io.ottla.broker.cli.certificate;

import io.ottla.broker.net.tls.KeyFile;
import io.ottla.broker.net.tls.KeyPairs;
import io.ottla.controller.configdef.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/** A cluster's own authority. It outlasts the certificates of the nodes, so clients need no change when those are renewed. */
public final class ClusterAuthority implements CertificateSource {
    private static final Duration LIFETIME = Duration.ofDays(7_300);

    /** The limit of RFC 5280. */
    private static final int COMMON_NAME_CHARS_MAX = 64;

    private final Authority authority;
    private final X509Certificate root;

    private ClusterAuthority(PrivateKey key, X509Certificate root, Instant now, Duration valid)
            throws GeneralSecurityException {
        root.checkValidity(Date.from(now));
        this.authority =
                new Authority(key, root, now.minus(CertificateFolder.EARLIER), now.plus(valid), new SecureRandom());
        this.root = root;
    }

    /** @param valid the lifetime of the nodes' certificates */
    public static ClusterAuthority create(Instant now, Duration valid) throws GeneralSecurityException {
        Identity own = new Authority(
                        "Ottla cluster authority",
                        now.minus(CertificateFolder.EARLIER),
                        now.plus(LIFETIME),
                        new SecureRandom())
                .identity();
        return new ClusterAuthority(own.key(), own.parsed(), now, valid);
    }

    /** Reads a file with the text of {@link #pem}. */
    public static ClusterAuthority read(Path file, Instant now, Duration valid)
            throws IOException, GeneralSecurityException {
        try {
            KeyFile own = KeyFile.read(file, Secret.NONE, "a password");
            if (own.keys().size() != 1
                    || own.certificates().size() != 1
                    || !KeyPairs.belongTogether(
                            own.keys().getFirst(), own.certificates().getFirst().getPublicKey())) {
                throw new GeneralSecurityException("it must have one private key with its certificate");
            }
            return new ClusterAuthority(
                    own.keys().getFirst(), own.certificates().getFirst(), now, valid);
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException("cannot use the authority in " + file + ": " + e.getMessage(), e);
        }
    }

    /** The authority's private key and certificate. */
    public String pem() {
        return authority.identity().pem();
    }

    @Override
    public HostCertificate of(String host, List<X509Certificate> trusted) throws GeneralSecurityException {
        if (!trusted.isEmpty() && !trusted.contains(root)) {
            throw new GeneralSecurityException("ca.pem lacks the cluster's own authority; give --certificates");
        }
        Identity node =
                authority.issue(host.substring(0, Math.min(host.length(), COMMON_NAME_CHARS_MAX)), List.of(host));
        return new HostCertificate(node.key(), List.of(node.parsed()), root, "the cluster's authority");
    }
}
