package io.ottla.bench.greedy;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ResponseHeader;

/** A connection that sends encoded requests, and so needs little of the CPU that it shares with the node. */
public final class RawClient implements AutoCloseable {
    private final SocketChannel socket;
    private final ByteBuffer scratch = ByteBuffer.allocate(64 << 10);

    public RawClient(InetSocketAddress address) throws IOException {
        this.socket = SocketChannel.open(address);
        socket.socket().setTcpNoDelay(true);
    }

    /** The password is the user's name. */
    RawClient logIn(String user) throws IOException {
        ask(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1);
        byte[] token = ("\0" + user + "\0" + user).getBytes(StandardCharsets.UTF_8);
        ask(new SaslAuthenticateRequestData().setAuthBytes(token), 2);
        return this;
    }

    AbstractResponse ask(ApiMessage request, int version) throws IOException {
        Frame frame = Frame.of(request, version);
        send(frame);
        return receive(frame);
    }

    public void send(Frame frame) throws IOException {
        ByteBuffer bytes = frame.bytes().duplicate();
        while (bytes.hasRemaining()) {
            socket.write(bytes);
        }
    }

    public AbstractResponse receive(Frame request) throws IOException {
        ByteBuffer bytes = fill(ByteBuffer.allocate(readSize()));
        ResponseHeader.parse(bytes, request.api().responseHeaderVersion(request.version()));
        return AbstractResponse.parseResponse(request.api(), new ByteBufferAccessor(bytes), request.version());
    }

    /** Reads a response without decoding it, and returns its size. */
    int skipResponse() throws IOException {
        int size = readSize();
        for (int left = size; left > 0; left -= scratch.limit()) {
            fill(scratch.clear().limit(Math.min(left, scratch.capacity())));
        }
        return size;
    }

    private int readSize() throws IOException {
        return fill(scratch.clear().limit(Integer.BYTES)).getInt();
    }

    private ByteBuffer fill(ByteBuffer room) throws IOException {
        while (room.hasRemaining()) {
            if (socket.read(room) < 0) {
                throw new EOFException("the node has closed the connection");
            }
        }
        return room.flip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
