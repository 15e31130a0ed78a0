package io.ottla.tools.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Asks one listener what it expects of clients. Each question has a connection of its own, and none has a password. A
 * broker records each refusal for {@code ottla status}, so a question makes no mistake that the client does not make.
 */
record Listener(InetSocketAddress address) {
    private static final int TIMEOUT_MS = 5_000;
    private static final int RESPONSE_BYTES_MAX = 1 << 20;

    /** The key, the version, a correlation id and the client id. */
    private static final String API_VERSIONS = "\0\22\0\0" + "\0\0\0\1" + "\0\5ottla";

    /** Asks for no topics. */
    private static final String METADATA = "\0\3\0\4" + "\0\0\0\2" + "\0\5ottla" + "\0\0\0\0" + "\0";

    private static final short METADATA_KEY = 3;

    /** The first two bytes of a handshake message of TLS. */
    private static final int TLS_HANDSHAKE = 0x1603;

    /** The first two bytes of an alert of TLS. */
    private static final int TLS_ALERT = 0x1503;

    /** How far a client without a login gets. */
    enum Reach {
        /** The host is unknown, or refuses the connection. */
        NO_LISTENER,
        /** The host or the listener is silent. */
        NOWHERE,
        /** The listener has closed the connection at the first request, or at the handshake of TLS. */
        CONNECTION,
        /** The listener has responded with an alert of TLS. */
        TLS_ALERT,
        /** The listener has told its versions, and closed the connection at the next request. */
        VERSIONS,
        /** The listener has responded to all requests. */
        END
    }

    private static final class AlertException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** @param asksForMetadata false to stop after the versions, which a listener tells before a login */
    Reach reach(Optional<SSLSocketFactory> tls, boolean asksForMetadata) {
        Reach reach = Reach.NOWHERE;
        try (Socket socket = connect(tls)) {
            reach = Reach.CONNECTION;
            byte[] versions = exchange(socket, API_VERSIONS);
            reach = Reach.VERSIONS;
            if (asksForMetadata && offersMetadata(versions)) {
                exchange(socket, METADATA);
            }
            return Reach.END;
        } catch (AlertException alert) {
            return Reach.TLS_ALERT;
        } catch (ConnectException | UnknownHostException absent) {
            return Reach.NO_LISTENER;
        } catch (SocketTimeoutException silence) {
            return Reach.NOWHERE;
        } catch (IOException closed) {
            return reach;
        }
    }

    /** A controller's listener closes the connection at a request for metadata, even if it has no logins. */
    private static boolean offersMetadata(byte[] versions) throws IOException {
        DataInputStream response = new DataInputStream(new ByteArrayInputStream(versions));
        response.skipNBytes(Integer.BYTES + Short.BYTES);
        for (int left = response.readInt(); left > 0; left--) {
            if (response.readShort() == METADATA_KEY) {
                return true;
            }
            response.skipNBytes(2L * Short.BYTES);
        }
        return false;
    }

    /** Begins a handshake of TLS, and leaves without an alert, which a broker would take for a refused certificate. */
    boolean hasTls() {
        try (Socket socket = connect(Optional.empty())) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            SSLEngine engine = context.createSSLEngine(address.getHostString(), address.getPort());
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            socket.getOutputStream().write(hello.array(), 0, hello.position());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int start = in.readUnsignedShort();
            // Unread bytes would reset the connection.
            socket.shutdownOutput();
            in.readNBytes(RESPONSE_BYTES_MAX);
            return start == TLS_HANDSHAKE || start == TLS_ALERT;
        } catch (IOException | GeneralSecurityException ended) {
            return false;
        }
    }

    private Socket connect(Optional<SSLSocketFactory> tls) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(address, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            return tls.isEmpty()
                    ? socket
                    : tls.get().createSocket(socket, address.getHostString(), address.getPort(), true);
        } catch (IOException unreachable) {
            socket.close();
            throw unreachable;
        }
    }

    private static byte[] exchange(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(("\0\0\0" + (char) request.length() + request).getBytes(ISO_8859_1));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        if (size < 0 || size > RESPONSE_BYTES_MAX) {
            throw size >> Short.SIZE == TLS_ALERT ? new AlertException() : new IOException("no response of a broker");
        }
        byte[] response = new byte[size];
        in.readFully(response);
        return response;
    }
}
