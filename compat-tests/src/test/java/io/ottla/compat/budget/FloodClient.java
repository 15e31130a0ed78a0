package io.ottla.compat.budget;

import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/** One connection on which a {@link Flood} sends its requests, one after the other. */
final class FloodClient implements AutoCloseable {
    private final RawConnection connection;
    private final Uuid topicId;
    private long lastAnswerNanos;

    FloodClient(Target target, Uuid topicId) throws IOException {
        this.connection = new RawConnection(target);
        this.topicId = topicId;
    }

    /** The id of {@link Flood#TOPIC}. */
    Uuid topicId() {
        return topicId;
    }

    AbstractResponse ask(ApiMessage request, int version) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        try {
            long begunNanos = System.nanoTime();
            connection.sendFrame(Requests.frame(api, version, request));
            ByteBuffer response = connection.receiveFrame().orElseThrow(() -> new AssertionError("disconnected"));
            lastAnswerNanos = System.nanoTime() - begunNanos;
            return AbstractResponse.parseResponse(api, Requests.body(response, api, version), (short) version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long lastAnswerMs() {
        return lastAnswerNanos / 1_000_000;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
