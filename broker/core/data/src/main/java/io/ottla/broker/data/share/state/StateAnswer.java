package io.ottla.broker.data.share.state;

import io.ottla.wire.api.ErrorCode;

/**
 * The answer of a share coordinator about one share partition.
 *
 * @param message explains the error; null after a success
 * @param value null after an error
 */
public record StateAnswer<T>(ErrorCode error, String message, T value) {
    /** The success of a change. */
    public static final StateAnswer<Void> DONE = of(null);

    public static <T> StateAnswer<T> of(T value) {
        return new StateAnswer<>(ErrorCode.NONE, null, value);
    }

    public static <T> StateAnswer<T> failed(ErrorCode error) {
        return failed(error, error.text());
    }

    public static <T> StateAnswer<T> failed(ErrorCode error, String message) {
        return new StateAnswer<>(error, message, null);
    }

    public boolean isFailure() {
        return error != ErrorCode.NONE;
    }
}
