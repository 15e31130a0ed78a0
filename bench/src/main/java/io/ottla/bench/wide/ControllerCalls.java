package io.ottla.bench.wide;

import io.ottla.bench.load.Frames;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.WireReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Sends requests to the controllers on this machine, one by one. For use by one thread. */
final class ControllerCalls implements AutoCloseable {
    private static final int RESPONSE_WITHIN_MS = 60_000;

    private Socket socket = new Socket();

    WireReader ask(int port, ApiKey api, int version, Message request) throws IOException {
        try {
            if (socket.isClosed() || socket.getPort() != port) {
                socket.close();
                socket = new Socket(InetAddress.getLoopbackAddress(), port);
                socket.setSoTimeout(RESPONSE_WITHIN_MS);
                socket.setTcpNoDelay(true);
            }
            ByteBuffer frame = Frames.request(api, version, request);
            byte[] bytes = new byte[frame.remaining()];
            frame.get(bytes);
            socket.getOutputStream().write(bytes);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] response = new byte[in.readInt()];
            in.readFully(response);
            WireReader body = new WireReader(ByteBuffer.wrap(response));
            Frames.readHeader(body, api, version);
            return body;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
