package io.ottla.compat.share;

import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/** Sends requests without the retries of a client. */
final class ShareConnection implements AutoCloseable {
    private final RawConnection connection;

    ShareConnection(Target target) {
        try {
            connection = new RawConnection(target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    AbstractResponse ask(int version, ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        try {
            connection.sendFrame(Requests.frame(api, version, request));
            ByteBuffer response =
                    connection.receiveFrame().orElseThrow(() -> new AssertionError("disconnected by " + api));
            return AbstractResponse.parseResponse(api, Requests.body(response, api, version), (short) version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
