package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.TooManyElements;
import io.ottla.wire.io.WireReader;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/**
 * A request that is read only to be refused, which takes far less heap than handling it.
 *
 * @param heapBytes the heap that the request and its refusal take
 */
record RefusedRequest<Q extends ApiMessage>(Q request, long heapBytes) {

    /**
     * Reads a frame within {@code heapBytesMax}. If it has too many elements for that, a blank request takes its place.
     * Returns empty if no response could tell the client of an error.
     */
    static <Q extends ApiMessage> Optional<RefusedRequest<Q>> read(
            ApiHandler<Q, ?> handler, RequestContext context, ByteBuffer frame, long heapBytesMax) {
        int version = context.apiVersion();
        try {
            WireReader bytes = new WireReader(frame, heapBytesMax, ElementCost.ofRefused(handler.key()));
            RequestHeader.read(bytes, HeaderVersions.request(handler.key(), version));
            Q request = handler.read(bytes, version);
            return Optional.of(new RefusedRequest<>(request, bytes.cost()));
        } catch (TooManyElements e) {
            return Optional.of(new RefusedRequest<>(handler.read(WireReader.blank(), version), 0))
                    .filter(blank -> blank.showsErrors(handler, context));
        }
    }

    /**
     * Tells if the refusal of this request has a place for its error. Many APIs have errors only for the elements of
     * lists, so the refusal of a request without elements would look like a success.
     */
    boolean showsErrors(ApiHandler<Q, ?> handler, RequestContext context) {
        Function<ErrorCode, Optional<ByteBuffer>> refusal = error -> handler.failure(context, request, error)
                .map(response -> Encoder.encode(response, context.apiVersion()));
        return !refusal.apply(ErrorCode.POLICY_VIOLATION).equals(refusal.apply(ErrorCode.INVALID_REQUEST));
    }
}
