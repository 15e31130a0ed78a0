package io.ottla.broker.api.fetch;

import java.util.function.IntConsumer;

/** The byte quota that the records of a fetch are charged to. */
@FunctionalInterface
interface FetchQuota {
    /** The quota of clients that may fetch as much as they like. */
    FetchQuota NONE = (bytes, throttleTimeMs) -> throttleTimeMs.accept(0);

    /**
     * Charges {@code bytes}. Then calls {@code throttleTimeMs}, on any thread, with the time for which the client is
     * throttled. A throttled client gets no records.
     */
    void charge(long bytes, IntConsumer throttleTimeMs);
}
