package io.ottla.broker.net;

import io.netty.util.internal.PlatformDependent;
import io.ottla.wire.io.DirectMemory;

/**
 * Limits the memory for requests and responses in flight, for each connection and for all together. At a limit, the
 * broker refuses no request. It stops reading from connections until there is room.
 *
 * @param connectionRequests requests of one connection whose responses have not been sent
 * @param connectionBytes bytes of requests and encoded responses of one connection
 * @param totalBytes bytes of requests of all connections
 * @param unreadBytes bytes of encoded responses of all connections. Beyond this limit, the broker reads no new requests
 *     from connections that still have unsent responses
 * @param stalledMs the time without progress after which a client is disconnected, if memory or files are short
 */
public record InFlightLimits(
        int connectionRequests, long connectionBytes, long totalBytes, long unreadBytes, long stalledMs) {
    /** Most clients have only a handful of requests in flight, and never reach this limit. */
    public static final int CONNECTION_REQUESTS_MAX = 128;

    /** Room for many of the largest requests that clients send by default (1 MiB). */
    public static final long CONNECTION_BYTES_MAX = 64L << 20;

    /** A live client sends a part of its frame, and reads a part of its responses, in this time. */
    public static final long STALLED_MS = 5_000;

    public InFlightLimits(int connectionRequests, long connectionBytes, long totalBytes) {
        this(connectionRequests, connectionBytes, totalBytes, budgetBytes() / 4, STALLED_MS);
    }

    /** The direct memory that a node plans with. */
    public static long budgetBytes() {
        return DirectMemory.budgetBytes(PlatformDependent.maxDirectMemory());
    }

    /** The limits for these settings. Requests get at most half of Java's direct memory, whatever the settings say. */
    static InFlightLimits of(ServerSettings.Requests requests) {
        long wantedBytes = requests.maxInFlightBytes() > 0 ? requests.maxInFlightBytes() : budgetBytes() / 2;
        return of(Math.min(wantedBytes, PlatformDependent.maxDirectMemory() / 2));
    }

    /** The default limits, with {@code totalBytes} for the requests of all connections. */
    public static InFlightLimits of(long totalBytes) {
        return new InFlightLimits(CONNECTION_REQUESTS_MAX, CONNECTION_BYTES_MAX, totalBytes);
    }
}
