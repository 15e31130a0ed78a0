package io.ottla.broker.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.tls.CertificateTrial.Flaw;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS of one listener: its keys and certificates, and the handlers that encrypt connections. New keys and
 * certificates are used for new connections only.
 *
 * <p>The I/O loops ask for handlers and sessions. Only the thread of {@link TlsEndpoints} replaces keys and
 * certificates.
 */
public final class TlsEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(TlsEndpoint.class);

    /** The time limit for a handshake that this node begins, or that an HTTP port accepts. */
    static final long HANDSHAKE_MS = 10_000;

    /** The same for Kafka's clients, which wait this long by default. In a crowd, an earlier end only causes retries. */
    static final long CLIENT_HANDSHAKE_MS = 30_000;

    /**
     * The highest number of bytes that Java encrypts in one record of TLS 1.3. If Netty offered more, it would have to
     * copy the rest to the next record.
     */
    public static final int RECORD_BYTES = 16_367;

    private final Executor handshakes;
    private volatile TlsContext context;

    /** Empty if all connections use Java. */
    private volatile Optional<BoringSsl> boringSsl = Optional.empty();

    /** The library in use as the log has named it, so that only a change is logged again. */
    private String library = "";

    /** The settings at one moment, and the digest of the files that they name. */
    private record Look(TlsSettings settings, String digest) {}

    /** Reads the present settings. They may hold keys and certificates from other files. */
    private Supplier<TlsSettings> wanted;

    private Look used;

    /** New files are used when two looks find the same. Before that, a file may be half written. */
    private Look lastLook;

    /** The last logged problem, so that a lasting problem is logged only once. Empty if there is none. */
    private String complaint = "";

    private TlsEndpoint(TlsContext context, Look used, Executor handshakes) {
        this.context = context;
        this.wanted = used::settings;
        this.used = used;
        this.lastLook = used;
        this.handshakes = handshakes;
    }

    static TlsEndpoint open(TlsSettings settings, Executor handshakes) throws TlsException {
        TlsEndpoint opened = openWithJava(settings, handshakes);
        opened.chooseLibrary();
        return opened;
    }

    static TlsEndpoint openWithJava(TlsSettings settings, Executor handshakes) throws TlsException {
        try {
            TlsContext.Files files = TlsContext.Files.read(settings);
            TlsContext context = TlsContext.of(settings, files);
            warn(settings, OwnCertificates.check(context, Instant.now()));
            return new TlsEndpoint(context, new Look(settings, files.digest()), handshakes);
        } catch (TlsException e) {
            throw new TlsException("listener " + settings.listener() + ": " + e.getMessage());
        }
    }

    private void chooseLibrary() {
        String before = library;
        try {
            boringSsl = Optional.of(BoringSsl.of(context));
            library = "BoringSSL for TLS 1.3";
        } catch (TlsException obstacle) {
            boringSsl = Optional.empty();
            library = "Java's TLS, since " + obstacle.getMessage();
        }
        if (!library.equals(before)) {
            LOG.info("Listener {} uses {}", context.settings().listener(), library);
        }
    }

    Optional<X509Certificate> certificate() {
        return context.ownCertificate();
    }

    /** The present value of {@code ssl.client.auth}. */
    public TlsSettings.ClientAuth clientAuth() {
        return context.settings().clientAuth();
    }

    /** Tells if the present certificate names this host. */
    public boolean isCertifiedFor(String host) {
        return certificate()
                .filter(own -> CoveredHosts.of(own).has(CoveredHosts.normalised(host)))
                .isPresent();
    }

    /** Tells if one of the listener's own certificates has the same subject as another certificate. */
    public boolean hasSubjectOf(X509Certificate other) {
        return context.ownChains().stream()
                .anyMatch(own -> own[0].getSubjectX500Principal().equals(other.getSubjectX500Principal()));
    }

    /** The fastest handler that can serve a client with this first record. */
    SslHandler forClient(ByteBufAllocator buffers, ByteBuf hello) {
        return boringSsl
                .filter(fast -> ClientHello.fitsBoringSsl(hello))
                .map(fast -> fast.forClient(buffers, handshakes))
                .orElseGet(this::forClient);
    }

    /** Java's handler for a connection that this node has accepted. */
    public SslHandler forClient() {
        return handler(context.forClient());
    }

    /** The first handler of a connection to another node. */
    public SslHandler toNode(ByteBufAllocator buffers, String host, int port) {
        return boringSsl
                .flatMap(fast -> fast.toNode(buffers, host, port, handshakes))
                .orElseGet(() -> toNode(host, port));
    }

    /** Java's handler for a connection to another node. */
    public SslHandler toNode(String host, int port) {
        return handler(context.toNode(host, port));
    }

    private SslHandler handler(SSLEngine engine) {
        // Signatures take milliseconds. On the I/O loop, they would delay other connections.
        SslHandler handler = new SslHandler(engine, handshakes);
        handler.setHandshakeTimeoutMillis(HANDSHAKE_MS);
        handler.setWrapDataSize(RECORD_BYTES);
        return handler;
    }

    /** The session of a client after its handshake; empty if no rule makes a name from its certificate. */
    public Optional<Session> sessionOf(SSLSession client) {
        try {
            String name = client.getPeerPrincipal().getName();
            return context.settings()
                    .principalRules()
                    .apply(name)
                    .map(user -> new Session(new Principal("User", user)));
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            return Optional.of(Session.ANONYMOUS);
        }
    }

    /**
     * Returns a view of a TLS session in which the client seems to have shown other certificates. Not for an I/O loop.
     *
     * @throws CertificateException if the listener would refuse these certificates in a handshake
     */
    public SSLSession withCertificates(SSLSession session, List<X509Certificate> chain) throws CertificateException {
        context.checkTrustedAsClient(chain.toArray(X509Certificate[]::new));
        return new HandedSession(session, chain);
    }

    /**
     * Checks the certificates of an earlier handshake again. Too slow for each connection of an I/O loop.
     *
     * @throws CertificateException if the listener would refuse these certificates in a new handshake
     */
    public void checkTrusted(SSLSession client) throws CertificateException, SSLPeerUnverifiedException {
        Certificate[] chain = client.getPeerCertificates();
        context.checkTrustedAsClient(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
    }

    /**
     * Tells if a client has resumed a TLS session whose certificate has expired since its handshake. Asks the trust store
     * only after the end date, since Java accepts an expired certificate that is itself in the trust store.
     */
    public boolean hasExpiredCertificate(SSLSession client) {
        try {
            if (clientAuth() != TlsSettings.ClientAuth.NONE
                    && client.getPeerCertificates()[0] instanceof X509Certificate shown
                    && shown.getNotAfter().toInstant().isBefore(Instant.now())) {
                checkTrusted(client);
            }
            return false;
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            return false;
        } catch (CertificateException refused) {
            return true;
        }
    }

    TlsContext context() {
        return context;
    }

    /**
     * Reads the settings and their files. Uses new content once two calls in a row have found it. If it cannot be used,
     * each later call tries again, because a new certificate may begin to be valid a moment later.
     */
    void refresh(Instant now) {
        look(now, false);
    }

    /** Takes the settings from another source. If they differ from those in use, they are tried at once. */
    void follow(Supplier<TlsSettings> settings) {
        wanted = settings;
        look(Instant.now(), true);
    }

    private void look(Instant now, boolean isAskedFor) {
        try {
            TlsSettings settings = wanted.get();
            TlsContext.Files files = TlsContext.Files.read(settings);
            Look found = new Look(settings, files.digest());
            boolean isSettled = found.equals(lastLook) || (isAskedFor && !settings.equals(used.settings()));
            lastLook = found;
            if (found.equals(used)) {
                complaint = "";
            } else if (isSettled) {
                replace(TlsContext.of(settings, files), now);
                used = found;
            }
        } catch (TlsException | RuntimeException e) {
            // For a damaged file, Java may throw any runtime exception. Later refreshes must still run.
            keep(e);
        }
    }

    /**
     * Checks if the listener could change to these settings. Called from any thread. Reads the key and certificate
     * files, and so waits for the disk.
     *
     * @throws TlsException when the settings cannot be used
     */
    void check(TlsSettings settings) throws TlsException {
        OwnCertificates.checkChange(context, TlsContext.of(settings, TlsContext.Files.read(settings)), Instant.now());
    }

    /** Returns the reason if the listener keeps older settings, which may accept clients that the wanted ones refuse. */
    Optional<String> whyTooOpen() {
        try {
            if (complaint.isEmpty() || !wanted.get().mayRefuseClientsOf(context.settings())) {
                return Optional.empty();
            }
        } catch (RuntimeException unreadable) {
            // The wanted settings may be the stricter ones.
        }
        return Optional.of(complaint);
    }

    private void replace(TlsContext successor, Instant now) throws TlsException {
        List<Flaw> flaws = OwnCertificates.checkChange(context, successor, now);
        context = successor;
        chooseLibrary();
        complaint = "";
        LOG.info(
                "Listener {} uses its new keys and certificates for new connections",
                successor.settings().listener());
        warn(successor.settings(), flaws);
    }

    private void keep(Exception why) {
        String problem = Objects.requireNonNullElse(why.getMessage(), why.toString());
        if (!problem.equals(complaint)) {
            complaint = problem;
            LOG.error(
                    "Listener {} keeps its old keys and certificates, since the new ones cannot be used: {}",
                    context.settings().listener(),
                    complaint);
        }
    }

    private static void warn(TlsSettings settings, List<Flaw> flaws) {
        // A single node needs no trust store.
        flaws.stream()
                .filter(flaw -> flaw.kind() != CertificateTrial.Kind.UNTRUSTED
                        || settings.trusted().isSet())
                .findFirst()
                .ifPresent(flaw -> LOG.warn(
                        "Connections of listener {} may fail: {}",
                        settings.listener(),
                        KeyStores.wrong(settings.keys(), flaw.why()).getMessage()));
    }
}
