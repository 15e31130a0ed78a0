package io.ottla.broker.net;

import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.tls.CoveredHosts;
import io.ottla.broker.net.tls.TlsEndpoint;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Gives a connection the name of another certificate, so that a console can act for its user. It is among the {@link
 * Attachments} of each connection that has its name from a certificate. The caller checks that the client may do this.
 */
public final class CertificateHandover {
    static final String NO_RULE = "no rule of ssl.principal.mapping.rules fits its certificate";

    private final TlsEndpoint tls;
    private final Connection connection;

    CertificateHandover(TlsEndpoint tls, Connection connection) {
        this.tls = tls;
        this.connection = connection;
    }

    /**
     * True if the client's certificate has the subject of this node's certificate, or names a broker's host.
     *
     * @param brokerHosts the hosts that the brokers advertise for this listener
     */
    public boolean isOfBroker(List<String> brokerHosts) {
        try {
            SSLSession session =
                    connection.info().attachments().find(SSLSession.class).orElseThrow();
            X509Certificate shown = (X509Certificate) session.getPeerCertificates()[0];
            CoveredHosts covered = CoveredHosts.of(shown);
            return tls.hasSubjectOf(shown)
                    || brokerHosts.stream().map(CoveredHosts::normalised).anyMatch(covered::has);
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            return false;
        }
    }

    /**
     * Begins a session for the later requests. Called in offloaded work of a request.
     *
     * @throws CertificateException if the listener would refuse a client with these certificates
     */
    public void begin(List<X509Certificate> chain) throws CertificateException {
        Attachments attachments = connection.info().attachments();
        SSLSession handed =
                tls.withCertificates(attachments.find(SSLSession.class).orElseThrow(), chain);
        Session session = tls.sessionOf(handed).orElseThrow(() -> new CertificateException(NO_RULE));
        attachments.put(SSLSession.class, handed);
        connection.begin(session);
        connection.kept().noteCertificates(handed);
    }
}
