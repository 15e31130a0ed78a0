package io.ottla.broker.net.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/** Encrypts connections with the keys and certificates that the store files had at one moment. Immutable. */
final class TlsContext {
    /** Java's name for the key exchange of TLS 1.3, which works with any kind of key. */
    private static final String ANY_KEY = "UNKNOWN";

    /** Enough to resume a session with each node. Java would keep one for each of the last 20,480 connections to them. */
    private static final int SESSIONS_WITH_NODES_MAX = 500;

    private final TlsSettings settings;
    private final SSLContext context;
    private final Optional<KeyStore> keys;
    private final Optional<KeyStore> trusted;
    private final KeyManager[] keyManagers;
    private final TrustManager[] judges;

    private TlsContext(
            TlsSettings settings,
            SSLContext context,
            Optional<KeyStore> keys,
            Optional<KeyStore> trusted,
            KeyManager[] keyManagers,
            TrustManager... judges) {
        this.settings = settings;
        this.trusted = trusted;
        this.keyManagers = keyManagers;
        this.judges = judges;
        this.context = context;
        this.keys = keys;
    }

    /** The content of the store files at one moment. */
    record Files(byte[] keys, byte[] trusted) {
        static Files read(TlsSettings settings) throws TlsException {
            return new Files(KeyStores.content(settings.keys()), KeyStores.content(settings.trusted()));
        }

        /** A fingerprint of the content. It shows whether the files have changed. */
        String digest() {
            try {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                digest.update(digest.digest(keys));
                return HexFormat.of().formatHex(digest.digest(trusted));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    static TlsContext of(TlsSettings settings, Files files) throws TlsException {
        Optional<KeyStore> keys = settings.keys().isSet()
                ? Optional.of(KeyStores.ofKeys(settings.keys(), files.keys()))
                : Optional.empty();
        // Null stands for the authorities that Java trusts.
        KeyStore trusted = settings.trusted().isSet() ? KeyStores.ofTrusted(settings.trusted(), files.trusted()) : null;
        TlsSettings.Algorithms algorithms = settings.algorithms();
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(algorithms.trustManager());
            trust.init(trusted);
            KeyManager[] own = keys.isPresent() ? keyManagers(settings, keys.get()) : null;
            SecureRandom random =
                    algorithms.secureRandom().isEmpty() ? null : SecureRandom.getInstance(algorithms.secureRandom());
            SSLContext context = create(algorithms, own, random, trust.getTrustManagers());
            TlsContext opened = new TlsContext(
                    settings, context, keys, Optional.ofNullable(trusted), own, trust.getTrustManagers());
            opened.checkAlgorithms();
            return opened;
        } catch (GeneralSecurityException e) {
            throw new TlsException("the ssl.* settings do not fit this Java: " + e.getMessage());
        }
    }

    private static SSLContext create(
            TlsSettings.Algorithms algorithms, KeyManager[] own, SecureRandom random, TrustManager... trust)
            throws GeneralSecurityException {
        SSLContext context = algorithms.provider().isEmpty()
                ? SSLContext.getInstance(algorithms.protocol())
                : SSLContext.getInstance(algorithms.protocol(), algorithms.provider());
        context.init(own, trust, random);
        Optional.ofNullable(context.getClientSessionContext())
                .ifPresent(sessions -> sessions.setSessionCacheSize(SESSIONS_WITH_NODES_MAX));
        return context;
    }

    private static KeyManager[] keyManagers(TlsSettings settings, KeyStore keys) throws GeneralSecurityException {
        KeyManagerFactory factory =
                KeyManagerFactory.getInstance(settings.algorithms().keyManager());
        factory.init(keys, KeyStores.keyPassword(settings.keys()));
        return factory.getKeyManagers();
    }

    private void checkAlgorithms() throws TlsException {
        SSLParameters supported = context.getSupportedSSLParameters();
        checkAll("ssl.enabled.protocols", settings.algorithms().enabledProtocols(), supported.getProtocols());
        checkAll("ssl.cipher.suites", settings.algorithms().cipherSuites(), supported.getCipherSuites());
    }

    private static void checkAll(String key, List<String> wanted, String... supported) throws TlsException {
        for (String name : wanted) {
            if (!Arrays.asList(supported).contains(name)) {
                throw new TlsException(
                        key + " has \"" + name + "\", but this Java knows only " + String.join(", ", supported));
            }
        }
    }

    SSLEngine forClient() {
        SSLEngine engine = context.createSSLEngine();
        restrict(engine);
        engine.setUseClientMode(false);
        engine.setWantClientAuth(settings.clientAuth() == TlsSettings.ClientAuth.REQUESTED);
        if (settings.clientAuth() == TlsSettings.ClientAuth.REQUIRED) {
            engine.setNeedClientAuth(true);
        }
        return engine;
    }

    SSLEngine toNode(String host, int port) {
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        restrict(engine);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(settings.endpointIdentification());
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** A client with this listener's algorithms that checks no host names. */
    SSLEngine asClient(SSLContext keysAndTrust) {
        SSLEngine engine = keysAndTrust.createSSLEngine();
        engine.setUseClientMode(true);
        restrict(engine);
        return engine;
    }

    /** The context itself, for code that cannot use an engine of {@link #forClient}. */
    SSLContext java() {
        return context;
    }

    /** The protocols and ciphers of a connection that this node accepts without asking for a certificate. */
    SSLParameters parameters() {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        restrict(engine);
        return engine.getSSLParameters();
    }

    /** Trusts the same nodes as this context, but shows them no certificate. */
    SSLContext withoutKeys() throws GeneralSecurityException {
        return withoutKeys(judges);
    }

    /** Has the same protocols as this context, but no keys. {@code trust} decides which certificates are accepted. */
    SSLContext withoutKeys(TrustManager... trust) throws GeneralSecurityException {
        return create(settings.algorithms(), null, null, trust);
    }

    /** Has the same protocols and keys as this context. {@code trust} decides which certificates are accepted. */
    SSLContext withKeys(TrustManager... trust) throws GeneralSecurityException {
        return create(settings.algorithms(), keyManagers, null, trust);
    }

    private void restrict(SSLEngine engine) {
        if (!settings.algorithms().enabledProtocols().isEmpty()) {
            engine.setEnabledProtocols(settings.algorithms().enabledProtocols().toArray(new String[0]));
        }
        if (!settings.algorithms().cipherSuites().isEmpty()) {
            engine.setEnabledCipherSuites(settings.algorithms().cipherSuites().toArray(new String[0]));
        }
    }

    TlsSettings settings() {
        return settings;
    }

    /** The certificate of this node; empty if it has none. */
    Optional<X509Certificate> ownCertificate() {
        return ownChains().stream().findFirst().map(chain -> chain[0]);
    }

    /** The private key of this node. Called only if it has exactly one, and Java's own key manager. */
    PrivateKey ownKey() {
        X509KeyManager manager = (X509KeyManager) keyManagers[0];
        String kind = ownCertificate().orElseThrow().getPublicKey().getAlgorithm();
        return manager.getPrivateKey(manager.chooseServerAlias(kind, null, null));
    }

    /** Decides which certificates of others are accepted. */
    TrustManager judge() {
        return judges[0];
    }

    /** True if this node shows the certificate to its clients. A key store may have several of them. */
    boolean isOwn(X509Certificate certificate) {
        try {
            String alias = keys.isPresent() ? keys.get().getCertificateAlias(certificate) : null;
            return alias != null && keys.get().isKeyEntry(alias);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The certificates of each key in the key store, with the key's own first. */
    List<X509Certificate[]> ownChains() {
        if (keys.isEmpty()) {
            return List.of();
        }
        try {
            List<X509Certificate[]> chains = new ArrayList<>();
            for (String alias : Collections.list(keys.get().aliases())) {
                if (keys.get().isKeyEntry(alias) && keys.get().getCertificate(alias) instanceof X509Certificate) {
                    Certificate[] chain = keys.get().getCertificateChain(alias);
                    chains.add(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
                }
            }
            return Collections.unmodifiableList(chains);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Checks that nodes with the same trust store accept this node as a client. Called only if it has a certificate. */
    void checkTrustedAsClient() throws CertificateException {
        checkTrustedAsClient(ownChains().getFirst());
    }

    void checkTrustedAsClient(X509Certificate... chain) throws CertificateException {
        for (TrustManager judge : judges) {
            if (judge instanceof X509TrustManager certificates) {
                certificates.checkClientTrusted(chain, ANY_KEY);
            }
        }
    }

    /** True if the trust store contains this very certificate. Java then accepts it even after it has expired. */
    boolean trustsItself(X509Certificate certificate) {
        try {
            return trusted.isPresent() && trusted.get().getCertificateAlias(certificate) != null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
