package io.ottla.broker.net.dispatch;

import java.util.function.IntConsumer;

/** Limits the share of the broker's time that the requests of each client may take. Called from any thread. */
public interface RequestQuota {
    /** Limits no client. */
    RequestQuota NONE = new RequestQuota() {
        @Override
        public boolean isSet() {
            return false;
        }

        @Override
        public void spent(RequestContext client, long durationNs) {
            // No client is charged.
        }

        @Override
        public void throttled(RequestContext client, IntConsumer throttleTimeMs) {
            throttleTimeMs.accept(0);
        }
    };

    /** True if any client has a limit. Called for each request, so it must be cheap. */
    boolean isSet();

    /** Charges a client for the time that one of its requests took. */
    void spent(RequestContext client, long durationNs);

    /**
     * Finds how long the client must wait, and passes it to {@code throttleTimeMs}: 0 for a client within its limit.
     * {@code throttleTimeMs} is called at once or later, on any thread.
     */
    void throttled(RequestContext client, IntConsumer throttleTimeMs);
}
