package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.tls.TlsEndpoint;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;

/** A TLS client for {@link TlsConnectionTest}. The test decides in which pieces the encrypted bytes are sent. */
final class TlsClient implements AutoCloseable {
    private static final int PATIENCE_MS = 30_000;
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Socket socket = new Socket();
    private final SSLEngine engine;
    private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final InputStream decrypted = new Decrypted();

    /** Connects, and finishes the handshake. */
    TlsClient(InetSocketAddress address, TlsEndpoint tls) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MS);
        socket.connect(address, PATIENCE_MS);
        engine = tls.toNode("localhost", address.getPort()).engine();
        engine.beginHandshake();
        while (true) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (status == HandshakeStatus.NEED_WRAP) {
                socket.getOutputStream().write(encrypt());
            } else if (status == HandshakeStatus.NEED_UNWRAP) {
                decrypt();
            } else {
                return;
            }
        }
    }

    /** Changes the client's key before the next request, and asks the server to change its own. */
    void changeKeys() throws IOException {
        engine.beginHandshake();
    }

    /** Returns the TLS records that carry these bytes. */
    byte[] encrypt(byte... bytes) throws IOException {
        ByteBuffer plain = ByteBuffer.wrap(bytes);
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        do {
            ByteBuffer record = ByteBuffer.allocate(BUFFER_BYTES);
            assertThat(engine.wrap(plain, record).getStatus()).isEqualTo(Status.OK);
            records.write(record.array(), 0, record.position());
        } while (plain.hasRemaining());
        return records.toByteArray();
    }

    /** Returns the TLS record {@code close_notify}, which ends the client's data. The socket stays open. */
    byte[] closeNotify() throws IOException {
        engine.closeOutbound();
        ByteBuffer record = ByteBuffer.allocate(BUFFER_BYTES);
        assertThat(engine.wrap(ByteBuffer.allocate(0), record).getStatus()).isEqualTo(Status.CLOSED);
        return Arrays.copyOf(record.array(), record.position());
    }

    /** Discards all that arrives until the server closes the socket. Fails if that takes too long. */
    void awaitEndOfSocket() throws IOException {
        socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    }

    /** Sends the next {@code count} encrypted bytes. */
    void sendRaw(ByteBuffer encrypted, int count) throws IOException {
        int sent = Math.min(count, encrypted.remaining());
        socket.getOutputStream().write(encrypted.array(), encrypted.arrayOffset() + encrypted.position(), sent);
        encrypted.position(encrypted.position() + sent);
    }

    void send(String request) throws IOException {
        byte[] frame = FrameClient.frame(request.getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().write(encrypt(frame));
    }

    String readText() throws IOException {
        return new String(read(), StandardCharsets.UTF_8);
    }

    byte[] read() throws IOException {
        byte[] size = decrypted.readNBytes(Integer.BYTES);
        return decrypted.readNBytes(ByteBuffer.wrap(size).getInt());
    }

    /** Reads one TLS record, and returns its decrypted bytes. */
    private byte[] decrypt() throws IOException {
        ByteBuffer plain = ByteBuffer.allocate(BUFFER_BYTES);
        while (engine.unwrap(received, plain).getStatus() == Status.BUFFER_UNDERFLOW) {
            received.compact();
            int count = socket.getInputStream().read(received.array(), received.position(), received.remaining());
            if (count < 0) {
                throw new EOFException();
            }
            received.position(received.position() + count).flip();
        }
        if (engine.isInboundDone()) {
            throw new EOFException();
        }
        return Arrays.copyOf(plain.array(), plain.position());
    }

    private final class Decrypted extends InputStream {
        private ByteBuffer record = ByteBuffer.allocate(0);

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            while (length > 0 && !record.hasRemaining()) {
                record = ByteBuffer.wrap(decrypt());
            }
            int count = Math.min(length, record.remaining());
            record.get(target, offset, count);
            return count;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
