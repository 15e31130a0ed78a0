package io.ottla.broker.net.http;

import io.ottla.broker.net.FileLimit;
import io.ottla.storage.budget.Sender;

/**
 * The limits of one HTTP port. Time is counted in checks, so a pause of the port's loop, however long, counts as one.
 *
 * @param memoryBytes for all requests and responses that are larger than {@link #OWN_BYTES}
 * @param checkMs the time between two checks of the deadlines
 */
record HttpLimits(int connectionsMax, long memoryBytes, long checkMs) {
    /** For the request line, and again for all headers. A proxy with logins may add large tokens and cookies. */
    static final int HEAD_BYTES_MAX = 64 << 10;

    static final int HEADERS_MAX = 100;

    /** A request or a response up to this size needs none of the port's memory. So large ones cannot starve it. */
    static final int OWN_BYTES = 16 << 10;

    /**
     * For a client to begin a request. A load balancer that reuses a connection just as the port closes it fails that
     * request. So this is longer than their idle times, such as Amazon's 60 s and Google's 600 s.
     */
    static final int IDLE_CHECKS = 620;

    /** For a client to finish the head of a request, or to read the next piece of a response. */
    static final int PATIENCE_CHECKS = 30;

    static final int BODY_CHECKS = 60;

    /** For a refused client to read the refusal. */
    static final int CLOSING_CHECKS = 3;

    /** A connection without progress for this long loses its memory to one that needs it. */
    static final int STALLED_CHECKS = 2;

    /** For a large response to get its memory. Stalled connections give way sooner. */
    static final int MEMORY_CHECKS = 2 * STALLED_CHECKS;

    private static final int CONNECTIONS_MAX = 1_000;
    private static final int CONNECTIONS_MIN = 32;

    /** Three ports fit into the eighth of the open files that logs and Kafka's connections leave. */
    private static final int FILES_PER_CONNECTION = 32;

    private static final long MEMORY_BYTES_MAX = 32 << 20;
    private static final long CHECK_MS = 1_000;

    static HttpLimits ofThisProcess() {
        return of(
                FileLimit.ofThisProcess().orElse(Integer.MAX_VALUE),
                Runtime.getRuntime().maxMemory());
    }

    static HttpLimits of(int openFilesMax, long heapBytes) {
        return new HttpLimits(
                Math.clamp(openFilesMax / FILES_PER_CONNECTION, CONNECTIONS_MIN, CONNECTIONS_MAX),
                Math.min(MEMORY_BYTES_MAX, heapBytes / 16),
                CHECK_MS);
    }

    /**
     * Leaves some connections to newcomers, so that they learn of this limit. Requests with a body get fewer, since a
     * flood of them keeps handlers busy before it shows that their bodies stall.
     */
    int handledMax(boolean hasBody) {
        return connectionsMax - Math.ceilDiv(connectionsMax, hasBody ? 5 : 10);
    }

    /** One sender leaves some of the handled requests to others, also of those with a body. */
    int handledOfSenderMax() {
        return connectionsMax - Math.ceilDiv(connectionsMax, 4);
    }

    /** With more connections than this that wait for it, a sender loses one before the others do. */
    int waitingOfSender() {
        return connectionsMax / 10;
    }

    /** The part of the memory for requests whose heads are unfinished. */
    long headsBytes() {
        return memoryBytes / 16;
    }

    /** The part of the memory for bodies that are still arriving. A sender with all of it gives way to other senders. */
    long bodiesBytes() {
        return memoryBytes / 8 * 5;
    }

    HttpRefusal noMemoryForHeads() {
        return new HttpRefusal(
                HttpRefusal.UNAVAILABLE,
                "this port has " + (headsBytes() >> 10)
                        + " KiB for unfinished headers, and these have stalled longest");
    }

    HttpRefusal noConnection() {
        return new HttpRefusal(
                HttpRefusal.UNAVAILABLE,
                "this port has its limit of " + connectionsMax + " connections, and this one has stalled longest");
    }

    HttpRefusal noHandler() {
        return new HttpRefusal(
                HttpRefusal.UNAVAILABLE,
                "this port handles at most " + handledMax(false) + " requests at once, and " + handledMax(true)
                        + " with a body: try again");
    }

    HttpRefusal noHandlerFor(Sender sender) {
        return new HttpRefusal(
                HttpRefusal.UNAVAILABLE,
                "this port handles at most " + handledOfSenderMax() + " requests of " + sender + " at once: try again");
    }

    HttpRefusal noMemory() {
        return new HttpRefusal(
                HttpRefusal.UNAVAILABLE,
                "this port has " + (memoryBytes >> 10)
                        + " KiB for large requests and responses, of which " + (bodiesBytes() >> 10)
                        + " KiB are for unfinished bodies, and they are in use: try again");
    }

    /** @param part of the request */
    HttpRefusal late(String part, int checks) {
        return new HttpRefusal(
                HttpRefusal.TIMEOUT,
                "the " + part + " of a request must arrive within " + Math.ceilDiv(checks * checkMs, 1_000) + " s");
    }
}
