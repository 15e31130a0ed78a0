package io.ottla.broker.net.tls;

import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * The TLS of a listener for an HTTP port, and for Java's own sockets by which it asks the brokers. New connections use the present
 * keys and certificates of the {@link TlsEndpoint}. Any thread may use this class.
 *
 * <p>A connection that shows this node's certificate has this node's rights. So its owner must log in or hand over a
 * user's certificate before any other request.
 */
public final class TlsSockets {
    private final TlsEndpoint endpoint;
    private final boolean namesByCertificate;
    private final Map<Shown, Outgoing> latest = new ConcurrentHashMap<>();

    /** What a connection to a node shows if that node asks for a certificate. */
    public enum Shown {
        NOTHING,
        OWN_CERTIFICATE
    }

    /** The contexts for connections to nodes, made from the present context. They keep sessions, which saves time. */
    private record Outgoing(TlsContext from, SSLContext toSelf, SSLContext toOthers) {}

    /** For a port that takes no names from certificates. */
    public TlsSockets(TlsEndpoint endpoint) {
        this(endpoint, false);
    }

    /** @param namesByCertificate whether the port takes the name of a user from the user's certificate */
    public TlsSockets(TlsEndpoint endpoint, boolean namesByCertificate) {
        this.endpoint = endpoint;
        this.namesByCertificate = namesByCertificate;
    }

    /** Adds TLS to a connection that an HTTP port has accepted. The connection's own loop computes the handshake. */
    public void encryptAccepted(ChannelPipeline pipeline, HandshakeTurns turns) {
        pipeline.addLast(new WaitingHello(this::forBrowser, turns));
    }

    /** Asks for an optional certificate only if it names the user, since a browser would ask its user to choose. */
    private SSLEngine forBrowser() {
        SSLEngine engine = endpoint.context().forClient();
        if (engine.getWantClientAuth() && !namesByCertificate) {
            engine.setWantClientAuth(false);
        }
        return engine;
    }

    /** Encrypts a connection to this node. It must show its own certificate, whose names do not matter. */
    public Socket toSelf(Socket connected, Shown shown) throws IOException {
        return encrypt(connected, outgoing(shown).toSelf(), "localhost", "");
    }

    /** Encrypts a connection to another node, and checks its certificate as the listener's settings say. */
    public Socket toNode(Socket connected, String host, Shown shown) throws IOException {
        Outgoing outgoing = outgoing(shown);
        return encrypt(
                connected, outgoing.toOthers(), host, outgoing.from().settings().endpointIdentification());
    }

    private Outgoing outgoing(Shown shown) throws IOException {
        TlsContext present = endpoint.context();
        Outgoing known = latest.get(shown);
        if (known == null || known.from() != present) {
            try {
                var onlySelf = new OnlyOwnCertificate(present);
                known = shown == Shown.OWN_CERTIFICATE
                        ? new Outgoing(present, present.withKeys(onlySelf), present.java())
                        : new Outgoing(present, present.withoutKeys(onlySelf), present.withoutKeys());
            } catch (GeneralSecurityException e) {
                throw new IOException("TLS does not work: " + e.getMessage(), e);
            }
            latest.put(shown, known);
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
