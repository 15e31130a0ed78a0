package io.ottla.broker.net;

import io.ottla.broker.refusal.Cause;
import java.util.Optional;

/** The next step of a connection after a request was handled. */
public sealed interface Answer permits Answer.Send, Answer.Nothing, Answer.Close, EncodedResponse {
    /** Sends a response. Then the broker reads nothing from the connection for {@code throttleTimeMs}. */
    record Send(ResponseBody body, int throttleTimeMs) implements Answer {}

    /** Sends nothing, for requests without a response. The broker reads nothing for {@code throttleTimeMs}. */
    record Nothing(int throttleTimeMs) implements Answer {}

    /**
     * Closes the connection, and enters the cause and {@code why} into the node's record of refusals.
     *
     * @param failure the exception, if the broker has failed
     */
    record Close(Cause cause, String why, Optional<Throwable> failure) implements Answer {
        public Close(Cause cause, String why) {
            this(cause, why, Optional.empty());
        }

        static Close ofUnwritten(Throwable failure) {
            return new Close(Cause.BROKER_FAILED, "writing the response", Optional.of(failure));
        }

        /** For a reason that only the log needs. */
        public Close(String why) {
            this(Cause.CLOSED, why);
        }
    }
}
