package io.ottla.broker.net.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslX509KeyManagerFactory;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS 1.3 in native code, with the certificate of one {@link TlsContext}. Java still signs, and checks the
 * certificates of other nodes. Called from any thread.
 *
 * <p>A handler frees its native memory when its connection closes. The garbage collector frees that of an instance,
 * once neither an endpoint nor a connection uses it.
 */
final class BoringSsl {
    private static final Logger LOG = LoggerFactory.getLogger(BoringSsl.class);

    /**
     * The system property in which the launcher names the file with the native code. If it is empty, Netty searches
     * the class path. An embedded broker lacks it, and so never touches the application's copy.
     */
    static final String CODE_PROPERTY = "ottla.boringssl";

    /** For TLS 1.2, BoringSSL lacks some of Java's cipher suites, and accepts signatures with SHA-1. */
    static final String PROTOCOL = "TLSv1.3";

    /** Java's limit for a message of the handshake. */
    private static final int CERTIFICATES_BYTES_MAX = 32 * 1024;

    private final SslContext server;
    private final SslContext client;

    /** The addresses of the nodes with which a handshake has failed. */
    private final Set<String> leftToJava = ConcurrentHashMap.newKeySet();

    private BoringSsl(TlsContext context) throws GeneralSecurityException, IOException {
        X509Certificate[] chain = context.ownChains().getFirst();
        String hostCheck = context.settings().endpointIdentification();
        server = build(SslContextBuilder.forServer(OpenSslX509KeyManagerFactory.newKeyless(chain)), context);
        client = build(
                SslContextBuilder.forClient()
                        .keyManager(OpenSslX509KeyManagerFactory.newKeyless(chain))
                        .endpointIdentificationAlgorithm(hostCheck.isEmpty() ? null : hostCheck),
                context);
    }

    private static SslContext build(SslContextBuilder side, TlsContext context) throws IOException {
        return side.sslProvider(SslProvider.OPENSSL)
                .protocols(PROTOCOL)
                .trustManager(context.judge())
                .option(OpenSslContextOption.PRIVATE_KEY_METHOD, new HandshakeSigner(context.ownKey()))
                .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, CERTIFICATES_BYTES_MAX)
                .build();
    }

    /** @throws TlsException with the reason, when the listener has to use Java */
    @SuppressWarnings("restricted")
    static BoringSsl of(TlsContext context) throws TlsException {
        String code = System.getProperty(CODE_PROPERTY);
        if (code == null) {
            throw new TlsException("this installation has no BoringSSL");
        }
        BoringSslLimits.check(context);
        try {
            if (!code.isEmpty()) {
                System.load(code);
            }
            OpenSsl.ensureAvailability();
            BoringSsl opened = new BoringSsl(context);
            opened.tryHandshake(context);
            return opened;
        } catch (LinkageError e) {
            throw new TlsException("BoringSSL does not run here (" + e.getMessage() + ")");
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new TlsException("BoringSSL cannot use its certificates (" + e.getMessage() + ")");
        }
    }

    /** BoringSSL reads certificates more strictly than Java. */
    private void tryHandshake(TlsContext context) throws GeneralSecurityException, IOException {
        SSLEngine engine = server.newEngine(ByteBufAllocator.DEFAULT);
        try {
            TrialHandshake.run(context.asClient(context.withoutKeys(new OnlyOwnCertificate(context))), engine);
        } finally {
            ReferenceCountUtil.release(engine);
        }
    }

    /** True if the handler encrypts with BoringSSL. Only its engines have native memory to release. */
    static boolean serves(SslHandler handler) {
        return handler.engine() instanceof ReferenceCounted;
    }

    SslHandler forClient(ByteBufAllocator buffers, Executor handshakes) {
        return server.newHandler(buffers, handshakes);
    }

    /** Empty after a failed handshake with this node. It may have only TLS 1.2, or a key that only Java can check. */
    Optional<SslHandler> toNode(ByteBufAllocator buffers, String host, int port, Executor handshakes) {
        String address = host + ":" + port;
        if (leftToJava.contains(address)) {
            return Optional.empty();
        }
        SslHandler handler = client.newHandler(buffers, host, port, handshakes);
        handler.setHandshakeTimeoutMillis(TlsEndpoint.HANDSHAKE_MS);
        var unused = handler.handshakeFuture().addListener(handshake -> {
            // Netty also fails the handshake of a connection that was never made, as to a node that is down.
            boolean hasBegun = handler.engine().getHandshakeSession() != null;
            if (hasBegun
                    && handshake.cause() instanceof SSLHandshakeException failure
                    && !HandshakeFailure.isSilence(failure)
                    && leftToJava.add(address)) {
                LOG.info("Connections to {} now use Java's TLS, since a handshake by BoringSSL has failed", address);
            }
        });
        return Optional.of(handler);
    }
}
