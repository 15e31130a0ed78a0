package io.ottla.broker.net.tls;

import io.ottla.broker.net.tls.TlsSettings.Algorithms;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides if BoringSSL may serve a listener. Its algorithms for TLS 1.3 are fixed, and it knows nothing of Java's
 * policies. So any choice of algorithms, in the settings or in the JVM, leaves the listener to Java.
 */
final class BoringSslLimits {
    /** The entries that Java itself has in {@code jdk.tls.disabledAlgorithms}. TLS 1.3 has no use for any of them. */
    private static final Pattern OBSOLETE = Pattern.compile("SSLv3|TLSv1|TLSv1\\.1|DTLSv1\\.0|RC4|DES|3DES_EDE_CBC|anon"
            + "|NULL|MD5withRSA|DSA|DiffieHellman|DH keySize < \\d+|ECDH|EC keySize < 224|TLS_RSA_\\*"
            + "|\\w+_sha1 usage HandshakeSignature");

    /** The launcher sets this property. TLS 1.3 has no renegotiation. */
    private static final String NO_RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

    private BoringSslLimits() {}

    /** @throws TlsException with the reason, when the listener needs Java */
    static void check(TlsContext context) throws TlsException {
        // BoringSSL would refuse clients with keys of the kinds Ed25519, P-521 and RSASSA-PSS.
        require(context.settings().clientAuth() == ClientAuth.NONE, "it asks clients for certificates");
        checkAlgorithms(context.settings().algorithms());
        checkJvm(context);
        List<X509Certificate[]> chains = context.ownChains();
        require(chains.size() == 1, "it has " + chains.size() + " keys");
        String kind = chains.getFirst()[0].getPublicKey().getAlgorithm();
        require(Set.of("RSA", "EC").contains(kind), "its key is of the kind " + kind);
    }

    private static void checkAlgorithms(Algorithms chosen) throws TlsException {
        require(chosen.provider().isEmpty(), "ssl.provider is set");
        require(chosen.cipherSuites().isEmpty(), "ssl.cipher.suites is set");
        require(chosen.secureRandom().isEmpty(), "ssl.secure.random.implementation is set");
        require(chosen.keyManager().equals("SunX509"), "ssl.keymanager.algorithm is " + chosen.keyManager());
        require(chosen.trustManager().equals("PKIX"), "ssl.trustmanager.algorithm is " + chosen.trustManager());
        require(Set.of("TLS", BoringSsl.PROTOCOL).contains(chosen.protocol()), "ssl.protocol is " + chosen.protocol());
        require(
                chosen.enabledProtocols().isEmpty() || chosen.enabledProtocols().contains(BoringSsl.PROTOCOL),
                "ssl.enabled.protocols lacks " + BoringSsl.PROTOCOL);
    }

    private static void checkJvm(TlsContext context) throws TlsException {
        // A provider for FIPS takes the first place.
        require(
                Security.getProviders()[0].getName().equals("SUN")
                        && context.java().getProvider().getName().equals("SunJSSE"),
                "the JVM has other security providers");
        for (String name : System.getProperties().stringPropertyNames()) {
            boolean isForTls =
                    name.startsWith("jdk.tls.") || name.startsWith("jsse.") || name.equals("javax.net.debug");
            require(!isForTls || name.equals(NO_RENEGOTIATION), "the system property " + name + " is set");
        }
        String disabled = Objects.requireNonNullElse(Security.getProperty("jdk.tls.disabledAlgorithms"), "");
        for (String entry : disabled.strip().split("\\s*,\\s*", -1)) {
            require(entry.isEmpty() || OBSOLETE.matcher(entry).matches(), "jdk.tls.disabledAlgorithms has " + entry);
        }
    }

    private static void require(boolean holds, String otherwise) throws TlsException {
        if (!holds) {
            throw new TlsException(otherwise);
        }
    }
}
