package io.ottla.broker.peer;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;

/**
 * The one limit on the memory for records that a node fetches from other brokers, however many these are. Any thread may
 * use it.
 *
 * <pre>
 *   a third     {@link #fresh}: followers in sync, and mirrors
 *   a third     {@link #catchUp}: followers that are behind
 *   the rest    the headers of responses, and idle {@link #buffers}
 * </pre>
 *
 * <p>The two budgets are separate, so that no acknowledgement waits for history.
 */
public final class FetchMemory {
    private final long maxBytes;
    private final FetchShares fresh;
    private final FetchShares catchUp;
    private final ResponseBuffers buffers;

    /** @param loop runs the timers */
    public FetchMemory(long maxBytes, PeerLoop loop) {
        this.maxBytes = maxBytes;
        this.fresh = new FetchShares(maxBytes / 3, FetchShares.Shortage.FETCH_LESS, loop);
        this.catchUp = new FetchShares(maxBytes / 3, FetchShares.Shortage.WAIT, loop);
        this.buffers = new ResponseBuffers(maxBytes / 4, loop);
    }

    public FetchShares fresh() {
        return fresh;
    }

    public FetchShares catchUp() {
        return catchUp;
    }

    /** For the settings of the connections that carry the fetches. */
    public ResponseBuffers buffers() {
        return buffers;
    }

    public void register(Metrics metrics) {
        metrics.gauge(MetricName.of("replication_buffer_max_bytes"), () -> maxBytes);
        metrics.gauge(
                MetricName.of("replication_buffer_bytes", "state", "used"),
                () -> fresh.receivedBytes() + catchUp.receivedBytes());
        metrics.gauge(MetricName.of("replication_buffer_bytes", "state", "idle"), buffers::idleBytes);
        metrics.gauge(MetricName.of("replication_buffer_waiting_fetches"), catchUp::waitingFetches);
    }
}
