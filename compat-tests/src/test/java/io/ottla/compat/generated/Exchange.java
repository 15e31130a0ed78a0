package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.compat.badinput.RawConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A request that was sent, and its response once that has arrived. It has its connection to itself until then. */
final class Exchange {
    /** Stands for the response if the node closes the connection. */
    static final JsonNode CLOSED = Json.object().put("connection", "closed");

    /** Stands for the response while there is none. */
    static final JsonNode PENDING = Json.object().put("response", "none");

    private final Step step;
    private final RawConnection connection;
    private final Consumer<RawConnection> reuse;
    private JsonNode response = PENDING;

    /** @param reuse gets the connection back after the response */
    Exchange(Step step, ByteBuffer frame, RawConnection connection, Consumer<RawConnection> reuse) throws IOException {
        this.step = step;
        this.connection = connection;
        this.reuse = reuse;
        connection.sendFrame(frame);
    }

    JsonNode response() {
        return response;
    }

    boolean isPending() {
        return response.equals(PENDING);
    }

    /** Waits at most this long for the response, and returns it. */
    JsonNode await(Duration atMost) {
        try {
            if (isPending() && connection.answersWithin((int) Math.max(1, atMost.toMillis()))) {
                Optional<ByteBuffer> frame = connection.receiveFrame();
                response =
                        frame.map(bytes -> ResponseFrames.decode(bytes, step)).orElse(CLOSED);
                if (frame.isPresent()) {
                    reuse.accept(connection);
                } else {
                    connection.close();
                }
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Closes the connection if the response is still missing. */
    void abandon() {
        try {
            if (isPending()) {
                connection.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
