package io.ottla.broker.net.tls;

import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.net.tls.TlsSettings.Use;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Tries this node's certificate in each role that it has at a listener: as a server, and as the client of other nodes.
 * The other nodes are taken to have the same settings and the same trust store. For the controllers of a mere broker,
 * that is only a guess: they may ask for no certificate. So no flaw is fatal there. Each instance serves one trial.
 */
final class CertificateTrial {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_PURPOSE = "2.5.29.37.0";

    enum Kind {
        DATES,
        NOT_FOR_SERVERS,
        NOT_FOR_CLIENTS,
        NO_HANDSHAKE,
        UNTRUSTED
    }

    /** @param isFatal whether connections that this node needs are sure to fail */
    record Flaw(Kind kind, boolean isFatal, String why) {}

    private final TlsContext context;
    private final Use use;
    private final List<Flaw> flaws = new ArrayList<>();

    private CertificateTrial(TlsContext context) {
        this.context = context;
        this.use = context.settings().ownCertificate().use();
    }

    /** Returns all flaws. Causes come before their effects. */
    static List<Flaw> run(TlsContext context, Instant now) {
        CertificateTrial trial = new CertificateTrial(context);
        boolean isServer = trial.use != Use.TO_CONTROLLERS;
        boolean isClient = trial.use != Use.FOR_CLIENTS && context.settings().clientAuth() != ClientAuth.NONE;
        if (context.ownChains().isEmpty() || !(isServer || isClient)) {
            return List.of();
        }
        trial.tryDates(now);
        if (isServer) {
            trial.tryPurpose(Kind.NOT_FOR_SERVERS, SERVER_AUTH, "serverAuth, which a listener needs");
            trial.tryHandshake();
        }
        if (isClient) {
            trial.tryPurpose(
                    Kind.NOT_FOR_CLIENTS, CLIENT_AUTH, "clientAuth, which ssl.client.auth demands between nodes");
        }
        if (trial.use != Use.FOR_CLIENTS) {
            trial.tryTrust(isServer);
        }
        return List.copyOf(trial.flaws);
    }

    private void tryDates(Instant now) {
        X509Certificate own = context.ownCertificate().orElseThrow();
        Instant from = own.getNotBefore().toInstant();
        Instant to = own.getNotAfter().toInstant();
        if (to.isBefore(now) || from.isAfter(now)) {
            boolean isFatal = use != Use.FOR_CLIENTS && use != Use.TO_CONTROLLERS && !context.trustsItself(own);
            flaws.add(new Flaw(
                    Kind.DATES,
                    isFatal,
                    "its certificate is valid only from " + from + " to " + to
                            + (isFatal ? ", so other nodes would refuse it" : "")));
        }
    }

    private void tryPurpose(Kind kind, String purpose, String name) {
        if (context.ownChains().stream().noneMatch(chain -> allows(chain[0], purpose))) {
            flaws.add(new Flaw(
                    kind,
                    use == Use.BETWEEN_NODES,
                    "the extendedKeyUsage of its certificate lacks " + name
                            + "; get a certificate with serverAuth and clientAuth"));
        }
    }

    private boolean allows(X509Certificate certificate, String purpose) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes == null
                    || purposes.contains(purpose)
                    || purposes.contains(ANY_PURPOSE)
                    || context.trustsItself(certificate);
        } catch (CertificateParsingException damaged) {
            return false;
        }
    }

    /** Tries the key and the algorithms, with a client that accepts the certificate. */
    private void tryHandshake() {
        try {
            SSLEngine server = context.forClient();
            server.setNeedClientAuth(false);
            TrialHandshake.run(context.asClient(context.withoutKeys(new OnlyOwnCertificate(context))), server);
        } catch (SSLException | GeneralSecurityException e) {
            flaws.add(
                    new Flaw(
                            Kind.NO_HANDSHAKE,
                            true,
                            "no client can connect with this key (" + e.getMessage()
                                    + "); use a key of the kind RSA, P-256, P-384, P-521 or Ed25519 that fits ssl.cipher.suites and ssl.enabled.protocols"));
        }
    }

    private void tryTrust(boolean isServer) {
        try {
            if (isServer) {
                TrialHandshake.run(context.asClient(context.java()), context.forClient());
            } else {
                context.checkTrustedAsClient();
            }
        } catch (SSLException | CertificateException e) {
            // Controllers may trust an authority for brokers that the brokers themselves have no need to trust.
            flaws.add(new Flaw(
                    Kind.UNTRUSTED,
                    use == Use.BETWEEN_NODES,
                    "nodes with this listener's trust store would refuse this node ("
                            + HandshakeFailure.describe(e)
                            + "); the trust store must have the certificate's authority, and the key store"
                            + " any intermediate certificates"));
        }
    }
}
