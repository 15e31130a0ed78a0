package io.ottla.broker.data.follow.lane;

import io.ottla.broker.metrics.Counter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the responses of other brokers that the network has probably corrupted. Safe from any thread. */
public final class RefusedResponses {
    /** A broker is reported until none of its responses was refused for this long. */
    private static final long REPORTED_MS = 600_000;

    private static final Logger LOG = LoggerFactory.getLogger(RefusedResponses.class);

    private final LongSupplier clockMs;
    private final Counter total;
    private final Map<Integer, Series> byBroker = new ConcurrentSkipListMap<>();

    /** The refusals of one broker's responses, each within {@link #REPORTED_MS} of the one before. */
    public record Series(int brokerId, long count, long lastMs) {
        private boolean isOver(long nowMs) {
            return Math.abs(nowMs - lastMs) > REPORTED_MS;
        }
    }

    public RefusedResponses(LongSupplier clockMs, Counter total) {
        this.total = total;
        this.clockMs = clockMs;
    }

    /** Counts a response, and logs the first of a series. */
    public void add(int brokerId, String why) {
        long nowMs = clockMs.getAsLong();
        total.increment();
        Series series = byBroker.compute(
                brokerId, (id, last) -> new Series(id, last == null || last.isOver(nowMs) ? 1 : last.count + 1, nowMs));
        if (series.count == 1) {
            LOG.warn(
                    "Refused a response of broker {}, and asks again: {}. If this repeats, check the network between"
                            + " the two brokers, or use TLS. `ottla status` counts further refusals",
                    brokerId,
                    why);
        }
    }

    public List<Series> recent() {
        long nowMs = clockMs.getAsLong();
        return byBroker.values().stream()
                .filter(series -> !series.isOver(nowMs))
                .toList();
    }
}
