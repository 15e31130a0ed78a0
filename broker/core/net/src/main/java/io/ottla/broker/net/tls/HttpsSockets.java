package io.ottla.broker.net.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Sockets for requests to servers outside the cluster, with the stores, protocols and ciphers of some settings. */
public final class HttpsSockets extends SSLSocketFactory {
    private final SSLSocketFactory sockets;
    private final SSLParameters allowed;

    /** Reads the stores as they are now. */
    public HttpsSockets(TlsSettings settings) throws TlsException {
        TlsContext context = TlsContext.of(settings, TlsContext.Files.read(settings));
        this.sockets = context.java().getSocketFactory();
        this.allowed = context.parameters();
    }

    private Socket restricted(Socket created) {
        SSLSocket socket = (SSLSocket) created;
        socket.setEnabledProtocols(allowed.getProtocols());
        socket.setEnabledCipherSuites(allowed.getCipherSuites());
        return socket;
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return allowed.getCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets.getSupportedCipherSuites();
    }

    @Override
    public Socket createSocket() throws IOException {
        return restricted(sockets.createSocket());
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean closes) throws IOException {
        return restricted(sockets.createSocket(connected, host, port, closes));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return restricted(sockets.createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return restricted(sockets.createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return restricted(sockets.createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return restricted(sockets.createSocket(host, port, local, localPort));
    }
}
