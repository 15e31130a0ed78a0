package io.ottla.broker.cli.certificate;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;

/** Provides the certificates of a cluster's nodes. */
public sealed interface CertificateSource permits ClusterAuthority, GivenCertificates {
    /**
     * Returns a certificate that clients accept for this host.
     *
     * @param trusted the authorities that the cluster trusts; empty for a new cluster
     * @throws GeneralSecurityException when there is none. The message tells the user why
     */
    HostCertificate of(String host, List<X509Certificate> trusted) throws GeneralSecurityException;
}
