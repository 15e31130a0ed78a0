package io.ottla.broker.peer.client;

import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.function.Function;

/**
 * A broker's answer about one thing, such as a group. Each tool words its own message for an error.
 *
 * @param value of no use after an error
 * @param reason the broker's own words for the error, or else the usual ones
 */
public record Reply<T>(T value, ErrorCode error, String reason) {
    /** @param message null or empty if the broker has none */
    public static <T> Reply<T> of(T value, short errorCode, String message) {
        ErrorCode error = ErrorCode.forCode(errorCode);
        return new Reply<>(value, error, message == null || message.isEmpty() ? error.text() : message);
    }

    /** An answer that tells only of an error. */
    public static Reply<Void> of(short errorCode, String message) {
        return of(null, errorCode, message);
    }

    /** The same outcome, with another value. */
    public <R> Reply<R> with(R other) {
        return new Reply<>(other, error, reason);
    }

    public boolean isOk() {
        return error == ErrorCode.NONE;
    }

    /** True if the user lacks a right. */
    public boolean isForbidden() {
        return error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                || error == ErrorCode.GROUP_AUTHORIZATION_FAILED
                || error == ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    }

    /** Returns the value, unless there is an error. */
    public T orThrow(Function<Reply<T>, String> wording) throws IOException {
        if (!isOk()) {
            throw new IOException(wording.apply(this));
        }
        return value;
    }
}
