package io.ottla.bench.load;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.WireReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.function.Consumer;

/**
 * A connection with one request in flight. Unlike those of a {@link Lane}, its requests may differ in size. Owned by the
 * thread of its selector, whose key has it as the attachment.
 */
final class Caller {
    private static final int FIRST_BYTES = 64 * 1024;

    private final Link link;
    private final SelectionKey key;
    private final ApiKey api;
    private final int version;
    private ByteBuffer room = ByteBuffer.allocate(FIRST_BYTES);
    private ByteBuffer out = ByteBuffer.allocate(0);
    private ByteBuffer in = ByteBuffer.allocate(FIRST_BYTES);

    /** Null while no request is in flight. */
    private Consumer<WireReader> onAnswer;

    Caller(Link link, Selector selector, ApiKey api, int version) throws IOException {
        this.link = link;
        this.api = api;
        this.version = version;
        key = link.channel().register(selector, SelectionKey.OP_READ, this);
    }

    /** Closes a selector and its connections. */
    static void closeAll(Selector selector) throws IOException {
        try (selector) {
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
        }
    }

    static void check(short errorCode) {
        if (errorCode != ErrorCode.NONE.code()) {
            throw new IllegalStateException("a request was refused with " + ErrorCode.forCode(errorCode));
        }
    }

    /** Makes room for large answers before the first call, so that no garbage collection falls into a measurement. */
    void expect(int answerBytes) {
        in = ByteBuffer.allocate(FIRST_BYTES + answerBytes);
    }

    boolean isFree() {
        return onAnswer == null;
    }

    /** @param handler gets the body of the answer, which is valid only during the call */
    void call(Message request, Consumer<WireReader> handler) {
        onAnswer = handler;
        out = Frames.request(api, version, request, this::roomFor);
        write();
    }

    private ByteBuffer roomFor(int bytes) {
        if (room.capacity() < bytes) {
            room = ByteBuffer.allocate(2 * bytes);
        }
        return room.slice(0, bytes);
    }

    /** Does what the selector has found possible. */
    void serve() {
        if (key.isWritable()) {
            write();
        }
        if (key.isReadable()) {
            read();
        }
    }

    private void write() {
        try {
            boolean isTaken = link.flush();
            while (isTaken && out.hasRemaining()) {
                isTaken = link.write(out) > 0 && link.flush();
            }
            key.interestOps(isTaken ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read() {
        try {
            do {
                if (!in.hasRemaining()) {
                    in = ByteBuffer.allocate(2 * in.capacity()).put(in.flip());
                }
                if (link.read(in) < 0) {
                    throw new EOFException("the broker closed a connection");
                }
            } while (link.hasUnread());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int received = in.position() - Frames.LENGTH_SIZE;
        if (received > 0 && received == in.getInt(0)) {
            WireReader answer = new WireReader(in.clear().slice(Frames.LENGTH_SIZE, received));
            Frames.readHeader(answer, api, version);
            Consumer<WireReader> handler = onAnswer;
            onAnswer = null;
            handler.accept(answer);
        }
    }
}
