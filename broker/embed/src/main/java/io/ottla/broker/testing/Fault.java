package io.ottla.broker.testing;

import java.time.Duration;

/** A fault that the brokers apply. */
public interface Fault {
    /** The number of requests that it has hit so far. */
    int hits();

    /** Waits for the first hit. If the answer is lost or delayed, the request's work is done by then. */
    void awaitHit();

    void awaitHit(Duration timeout);

    /** Ends the fault, and sends the answers that it delays. A removed fault need not have been hit. */
    void remove();
}
