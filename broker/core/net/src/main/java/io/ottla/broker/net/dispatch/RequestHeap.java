package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.share.SharedLimit;

/**
 * Limits the heap that all large requests take together, from their decoding until their responses are encoded. Called
 * from any thread.
 *
 * <p>An element of a request, such as a partition, may take only a few bytes in a frame. But it becomes several objects
 * on the heap. {@link ElementCost} says how many bytes these objects take, and {@link ResponseCost} adds what the
 * node's state puts into the response. Without the limit, a frame of a few megabytes could fill the heap, and so could
 * a hundred frames of a few bytes.
 */
final class RequestHeap {
    /** One third of the heap is for requests. The rest is for partitions, groups, metadata and garbage. */
    private static final int SHARE_OF_HEAP = 3;

    private static final int RESERVES_IN_LIMIT = 4;

    /** Smaller requests never wait for the heap. They count against their connection. */
    private static final int COUNTED_BYTES = 64 << 10;

    /** The objects that each request has. */
    private static final int WAITING_BYTES = 512;

    /** Time follows memory: elements that take this much heap also take about a millisecond. */
    private static final int SLOW_ELEMENT_BYTES = 1 << 20;

    /** Lower, since the work for a response includes a check of rights for each entry. */
    private static final int SLOW_RESPONSE_BYTES = 128 << 10;

    private final long bytesMax;
    private final SharedLimit limit;

    /** @param heapBytes the largest size of the heap */
    RequestHeap(long heapBytes) {
        this.bytesMax = heapBytes / SHARE_OF_HEAP;
        this.limit = new SharedLimit(bytesMax, bytesMax / RESERVES_IN_LIMIT);
    }

    /** The largest amount that a single request may take. */
    long bytesMax() {
        return bytesMax;
    }

    /**
     * The part of the limit for a request. An estimate raises it to three quarters at most. A larger part would not get
     * free while any long poll holds a little, and would keep the requests behind it waiting.
     */
    long partFor(long elementBytes, long responseBytes) {
        return Math.max(elementBytes, Math.min(elementBytes + responseBytes, bytesMax / 4 * 3));
    }

    SharedLimit limit() {
        return limit;
    }

    /** Names the limit and the way to raise it, for the log. */
    String describeLimit() {
        return "requests may take " + (bytesMax >> 20)
                + " MiB, a third of the heap; send smaller requests, or raise OTTLA_HEAP";
    }

    /** True if a request that takes {@code bytes} needs a part of the {@link #limit}. */
    static boolean counts(long bytes) {
        return bytes >= COUNTED_BYTES;
    }

    /** The heap that a request keeps until its answer. Most of the cost of its elements is garbage by then. */
    static long whileWaiting(long elementBytes, long textBytes) {
        return WAITING_BYTES + elementBytes / 4 + textBytes;
    }

    /** True if a request with these costs would delay the other connections of an I/O loop. */
    static boolean isSlow(long elementBytes, long responseBytes) {
        return hasManyElements(elementBytes) || responseBytes >= SLOW_RESPONSE_BYTES;
    }

    static boolean hasManyElements(long elementBytes) {
        return elementBytes >= SLOW_ELEMENT_BYTES;
    }
}
