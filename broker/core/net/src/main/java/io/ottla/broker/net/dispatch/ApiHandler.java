package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.Pipeline;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.ErrorSink;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import java.util.Optional;

/**
 * Handles the requests of one API. ApiVersions advertises its {@link #versions}.
 *
 * <p>Several threads call a handler at the same time, for different connections. So it must be thread-safe. Most calls
 * come from I/O loops. So the handler must not block: it answers at once, or passes the request and the responder to
 * the owner of the data.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public interface ApiHandler<Q extends ApiMessage, R extends ApiMessage> {
    ApiKey key();

    /** The supported versions. By default, these are all versions that are stable in Kafka. */
    default VersionRange versions() {
        return key().versions();
    }

    /** The requests that may be in flight together with one of this API, on the same connection. */
    default Pipeline pipeline(int version) {
        return Pipelines.of(key(), version);
    }

    /** Reads a request body. A handler must override this if {@code Q} is not the request class of its API. */
    @SuppressWarnings("unchecked")
    default Q read(WireReader body, int version) {
        return (Q) ApiMessages.readRequest(key().id(), body, version);
    }

    /**
     * Handles a request. The response is written in the request's version. A field that this version lacks must keep
     * its default, unless the spec marks it as ignorable.
     */
    void handle(RequestContext context, Q request, Responder<R> responder);

    /**
     * Returns the part of a request that the client has the {@linkplain RequestContext#access right} to. Called before
     * {@link #refusal}, and only if the client's rights are limited. This method has no default implementation, so that
     * no new API forgets to check rights. An API may also check rights in {@link #handle}. It then returns {@link
     * Permit#whole} here.
     */
    Permit<Q, R> permit(RequestContext context, Q request);

    /**
     * Checks the content of a request. Returns its error, or {@link ErrorCode#NONE}. A request with an error is not
     * handled. The client gets the {@linkplain #failure failure response}.
     */
    default ErrorCode refusal(Q request) {
        return ErrorCode.NONE;
    }

    /**
     * Checks the content of a request and the client that sent it. For example, an anonymous client cannot create a
     * delegation token. By default, only the content is checked.
     */
    default ErrorCode refusal(RequestContext context, Q request) {
        return refusal(request);
    }

    /**
     * The response that refuses the whole request with {@code error}, after a {@link #refusal} or an exception. Empty
     * if the API has no field for such an error; the connection is then closed.
     */
    default Optional<R> failure(RequestContext context, Q request, ErrorCode error) {
        return Optional.empty();
    }

    /**
     * The response to a request in an unknown version. It is written in version 0. Only ApiVersions has such a response
     * (KIP-511). For other APIs, the connection is closed.
     */
    default Optional<R> answerToUnknownVersion() {
        return Optional.empty();
    }

    /**
     * The size of the largest frame that is handled on the I/O loop. Larger frames would delay the loop's other
     * connections, so another thread handles them.
     */
    default int quickFrameBytesMax() {
        return 64 * 1024;
    }

    /** True if clients that exceed their request quota are throttled when they send this request. */
    default boolean isThrottled(RequestContext context, Q request) {
        return true;
    }

    /** Reports every error of a response to {@code errors}, for the metrics. */
    default void countErrors(R response, ErrorSink errors) {
        response.reportErrors(errors);
    }
}
