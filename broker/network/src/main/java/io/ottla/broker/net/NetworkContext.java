package io.ottla.broker.net;

import java.util.Set;
import java.util.concurrent.ExecutorService;

/**
 * The objects and limits that all connections of a broker share.
 *
 * @param slowRequests runs requests that are too slow for an I/O loop
 * @param slowReaders the connections whose unread responses keep files open while those are short; safe for any thread
 */
record NetworkContext(
        RequestHandler handler,
        InFlightLimits limits,
        Backpressure backpressure,
        NetworkMetrics metrics,
        int maxFrameBytes,
        ExecutorService slowRequests,
        Set<ConnectionInfo> slowReaders) {}
