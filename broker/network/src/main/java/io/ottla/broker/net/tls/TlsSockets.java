package io.ottla.broker.net.tls;

import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * The TLS of a listener for an HTTP port, and for Java's own sockets by which it asks the brokers. New connections use the present
 * keys and certificates of the {@link TlsEndpoint}. Any thread may use this class.
 *
 * <p>Connections to nodes show no certificate. Otherwise, whoever uses the console would have this node's rights.
 */
public final class TlsSockets {
    private final TlsEndpoint endpoint;
    private volatile Outgoing latest;

    /** The contexts for connections to nodes, made from the present context. They keep sessions, which saves time. */
    private record Outgoing(TlsContext from, SSLContext toSelf, SSLContext toOthers) {}

    public TlsSockets(TlsEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    /** Adds TLS to a connection that an HTTP port has accepted. The connection's own loop computes the handshake. */
    public void encryptAccepted(ChannelPipeline pipeline, HandshakeTurns turns) {
        pipeline.addLast(new WaitingHello(this::forBrowser, turns));
    }

    /** Asks for a certificate only if the listener demands one, since a browser would ask its user to choose. */
    private SSLEngine forBrowser() {
        SSLEngine engine = endpoint.context().forClient();
        if (engine.getWantClientAuth()) {
            engine.setWantClientAuth(false);
        }
        return engine;
    }

    /** Encrypts a connection to this node. It must show its own certificate, whose names do not matter. */
    public Socket toSelf(Socket connected) throws IOException {
        return encrypt(connected, outgoing().toSelf(), "localhost", "");
    }

    /** Encrypts a connection to another node, and checks its certificate as the listener's settings say. */
    public Socket toNode(Socket connected, String host) throws IOException {
        Outgoing outgoing = outgoing();
        return encrypt(
                connected, outgoing.toOthers(), host, outgoing.from().settings().endpointIdentification());
    }

    private Outgoing outgoing() throws IOException {
        TlsContext present = endpoint.context();
        Outgoing known = latest;
        if (known == null || known.from() != present) {
            try {
                known = new Outgoing(
                        present, present.withoutKeys(new OnlyOwnCertificate(present)), present.withoutKeys());
            } catch (GeneralSecurityException e) {
                throw new IOException("TLS does not work: " + e.getMessage(), e);
            }
            latest = known;
        }
        return known;
    }

    private Socket encrypt(Socket connected, SSLContext context, String host, String identification)
            throws IOException {
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(connected, host, connected.getPort(), true);
        SSLParameters allowed = endpoint.context().parameters();
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(allowed.getProtocols());
        parameters.setCipherSuites(allowed.getCipherSuites());
        parameters.setEndpointIdentificationAlgorithm(identification);
        socket.setSSLParameters(parameters);
        try {
            socket.startHandshake();
        } catch (SSLException e) {
            throw new IOException(HandshakeFailure.describe(e), e);
        }
        return socket;
    }
}
