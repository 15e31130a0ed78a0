package io.ottla.broker.net;

import java.util.Set;

/**
 * The objects and limits that all connections of a broker share.
 *
 * @param slowReaders the connections whose unread responses keep files open while those are short; safe for any thread
 */
record NetworkContext(
        RequestHandler handler,
        InFlightLimits limits,
        Backpressure backpressure,
        NetworkMetrics metrics,
        int maxFrameBytes,
        CostlyWork costly,
        Set<ConnectionInfo> slowReaders) {}
