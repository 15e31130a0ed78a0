package io.ottla.broker.coordinator.runtime;

import io.ottla.wire.api.ErrorCode;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An answer or an action of a coordinator. It waits until the coordinator's earlier records are committed.
 *
 * @param given sends the answer or does the action
 * @param failed called instead, with the error, when the records cannot be committed
 */
record Held(Runnable given, Consumer<ErrorCode> failed) {
    private static final Logger LOG = LoggerFactory.getLogger(Held.class);

    static <R> Held reply(CoordinatorReply<R> to, R response) {
        return new Held(() -> to.reply(response), to::reject);
    }

    static <R> Held reject(CoordinatorReply<R> to, ErrorCode error) {
        return new Held(() -> to.reject(error), to::reject);
    }

    /** Answers a caller that only needs an error code, with {@link ErrorCode#NONE} for success. */
    static Held success(Consumer<ErrorCode> to) {
        return new Held(() -> to.accept(ErrorCode.NONE), to);
    }

    /** An action that is dropped if the records cannot be committed. */
    static Held action(Runnable action) {
        return new Held(action, error -> {});
    }

    void release() {
        give(given);
    }

    void fail(ErrorCode error) {
        give(() -> failed.accept(error));
    }

    /** Catches exceptions, so that one failing answer does not keep back the others. */
    private static void give(Runnable answer) {
        try {
            answer.run();
        } catch (RuntimeException e) {
            LOG.error("A coordinator failed to respond to a request; the client will time out", e);
        }
    }
}
