package io.ottla.broker.peer;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireReader;
import java.util.function.IntFunction;

/**
 * A request to another node. It is sent in the highest version that both sides know.
 *
 * @param versions the versions in which {@code body} can build the request
 * @param body returns a new request for a version. It is called on the calling thread, to find the request's size, and
 *     on the event loop, to send the request
 * @param reader reads the response; usually {@code XResponse::read}
 * @param timeoutMs the longest time from the call to the answer, connecting included
 * @param <R> the response
 */
public record PeerCall<R>(
        ApiKey api,
        VersionRange versions,
        IntFunction<? extends ApiMessage> body,
        ResponseReader<R> reader,
        int timeoutMs) {

    /** The same call, limited to these versions. */
    public PeerCall<R> in(VersionRange allowed) {
        return new PeerCall<>(api, versions.intersect(allowed), body, reader, timeoutMs);
    }

    /** The size of the request in the highest version. Throws if the request cannot be written. */
    int requestBytes() {
        int version = versions.highest();
        return body.apply(version).size(version);
    }

    /** Reads the body of a response. The result may refer to the bytes of the body. */
    @FunctionalInterface
    public interface ResponseReader<R> {
        R read(WireReader in, int version);
    }
}
