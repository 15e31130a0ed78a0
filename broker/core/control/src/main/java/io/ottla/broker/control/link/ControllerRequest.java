package io.ottla.broker.control.link;

/** A request to the active controller. Used on the event loop of {@link ControllerRequests}. */
interface ControllerRequest {
    /** Sends the request, and reports the result to {@code attempt}. May be called again after a failure. */
    void send(ActiveNode to, int timeoutMs, Attempt attempt);

    /** Answers the caller when no controller has decided in time. */
    void giveUp();

    /** Receives the result of one attempt, on any thread. */
    interface Attempt {
        /**
         * The controller has decided. {@code tellCaller} then runs on the event loop, unless the caller already has an
         * answer, for example after a timeout.
         */
        void answered(Runnable tellCaller);

        /** The node was not reached, or is not the active controller. */
        void failed();
    }
}
