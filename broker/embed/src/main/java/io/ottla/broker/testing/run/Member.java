package io.ottla.broker.testing.run;

import java.util.Optional;

/** A broker through all its runs. Started and stopped by one thread at a time. */
public interface Member {
    int id();

    /** The present run; empty while the broker is stopped. For any thread. */
    Optional<TestedNode> node();

    /** Starts the broker, and returns when it serves clients. */
    void start();

    /** @throws IllegalStateException when the broker could not start again */
    default void checkRestartable() {}

    /** Stops the broker, so that it can start again at the same address and with its data. */
    void suspend();
}
