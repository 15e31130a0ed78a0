package io.ottla.compat.badinput;

import io.ottla.compat.process.Target;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A socket to a broker, for requests that a client library would not send. */
public final class RawConnection implements AutoCloseable {
    private static final int ANSWER_WITHIN_MS = 20_000;

    private final Socket socket;
    private final PushbackInputStream received;

    public RawConnection(Target target) throws IOException {
        this(target, target.settings().port());
    }

    public RawConnection(Target target, int port) throws IOException {
        socket = new Socket(target.settings().host(), port);
        socket.setSoTimeout(ANSWER_WITHIN_MS);
        socket.setTcpNoDelay(true);
        received = new PushbackInputStream(socket.getInputStream());
    }

    void send(byte[] bytes) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write(bytes);
        out.flush();
    }

    /** Sends {@code frame} with its length in front. */
    public void sendFrame(ByteBuffer frame) throws IOException {
        ByteBuffer whole = ByteBuffer.allocate(4 + frame.remaining());
        whole.putInt(frame.remaining()).put(frame.duplicate());
        send(whole.array());
    }

    /**
     * True if the broker answers or closes the connection within {@code waitMs}. {@link #receiveFrame} then returns the
     * answer.
     */
    public boolean answersWithin(int waitMs) throws IOException {
        socket.setSoTimeout(waitMs);
        try {
            int first = received.read();
            if (first >= 0) {
                received.unread(first);
            }
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException e) {
            // The connection is closed, so receiveFrame will return nothing.
            return true;
        } finally {
            socket.setSoTimeout(ANSWER_WITHIN_MS);
        }
    }

    /** The next response without its length, or empty if the broker closed the connection. */
    public Optional<ByteBuffer> receiveFrame() throws IOException {
        try {
            DataInputStream in = new DataInputStream(received);
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            return Optional.of(ByteBuffer.wrap(frame));
        } catch (EOFException e) {
            return Optional.empty();
        } catch (SocketException e) {
            // The broker closed the connection before it had read everything, so the kernel reset it.
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
