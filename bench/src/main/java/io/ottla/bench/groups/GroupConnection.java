package io.ottla.bench.groups;

import io.ottla.bench.load.Frames;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.WireReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Sends requests to a broker over one connection, and waits for the answer to each. For use by one thread. */
final class GroupConnection implements AutoCloseable {
    private static final int ANSWER_WITHIN_MS = 120_000;

    private final Socket socket;

    GroupConnection(InetSocketAddress address) {
        try {
            socket = new Socket(address.getAddress(), address.getPort());
            socket.setSoTimeout(ANSWER_WITHIN_MS);
            socket.setTcpNoDelay(true);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to " + address, e);
        }
    }

    /** Sends a request, and returns the body of its answer. */
    WireReader ask(ApiKey api, int version, Message request) {
        try {
            return Frames.ask(socket, api, version, request);
        } catch (IOException e) {
            throw new UncheckedIOException("the broker did not answer " + api, e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
