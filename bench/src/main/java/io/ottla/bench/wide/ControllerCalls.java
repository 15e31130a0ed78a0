package io.ottla.bench.wide;

import io.ottla.bench.load.Frames;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.WireReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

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
            return Frames.ask(socket, api, version, request);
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
