package io.ottla.broker.net.tls;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** TLS for the JDK's own clients, with the stores, protocols and ciphers of some settings. */
public final class ClientTls {
    private final TlsContext context;

    /** Reads the stores as they are now. */
    public ClientTls(TlsSettings settings) throws TlsException {
        context = TlsContext.of(settings, TlsContext.Files.read(settings));
    }

    /** Returns a socket that encrypts the connection. Closing it closes the connection too. */
    public SSLSocket encrypt(Socket connected, String host, int port) throws IOException {
        SSLSocket socket = (SSLSocket) context.java().getSocketFactory().createSocket(connected, host, port, true);
        socket.setSSLParameters(allowed());
        return socket;
    }

    /** The client always checks the server's name. */
    public void applyTo(HttpClient.Builder client) {
        client.sslContext(context.java()).sslParameters(allowed());
    }

    private SSLParameters allowed() {
        SSLParameters parameters = context.parameters();
        return new SSLParameters(parameters.getCipherSuites(), parameters.getProtocols());
    }
}
