package io.ottla.broker.status.activity;

import io.ottla.broker.metrics.TopicTraffic.Sums;
import io.ottla.broker.status.activity.Activity.Usage;
import io.ottla.wire.io.Uuid;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Turns this broker's counts of produced records into rates. The counts do not depend on offsets or on the sizes of
 * logs. So an election, a reassignment or retention does not show as traffic. For use by one thread at a time.
 */
final class TopicRates {
    private static final double MS_PER_S = 1_000;
    private static final Usage UNKNOWN = new Usage(0, 0, Double.NaN, Double.NaN);

    /** An average over a longer time would not be true of the present. */
    private static final long WINDOW_MS_MAX = 3 * Activity.INTERVAL_MS;

    private Map<String, Counted> before = Map.of();
    private long beforeMs;
    private boolean hasBefore;

    private record Counted(Uuid id, Sums sums) {}

    /** @param byTopic has each topic that has ever had traffic here */
    record Rates(boolean areKnown, Map<Uuid, Usage> byTopic) {}

    /**
     * Returns the rates since the last call.
     *
     * @param counts the traffic so far, by the topic's name
     */
    Rates next(long steadyMs, Map<String, Sums> counts, Function<String, Uuid> ids) {
        long windowMs = steadyMs - beforeMs;
        boolean areKnown = hasBefore && windowMs > 0 && windowMs <= WINDOW_MS_MAX;
        Map<String, Counted> now = new HashMap<>();
        Map<Uuid, Usage> rates = new LinkedHashMap<>();
        counts.forEach((name, sums) -> {
            Counted counted = new Counted(ids.apply(name), sums);
            Counted earlier = before.getOrDefault(name, new Counted(counted.id(), Sums.NONE));
            now.put(name, counted);
            rates.put(counted.id(), areKnown ? between(earlier, counted, windowMs / MS_PER_S) : UNKNOWN);
        });
        before = now;
        beforeMs = steadyMs;
        hasBefore = true;
        return new Rates(areKnown, rates);
    }

    /** After a topic was created again, its name may still have the counts of the deleted topic for a moment. */
    private static Usage between(Counted earlier, Counted later, double seconds) {
        if (!earlier.id().equals(later.id()) || later.sums().isBelow(earlier.sums())) {
            return UNKNOWN;
        }
        Sums grown = later.sums().minus(earlier.sums());
        return new Usage(0, 0, grown.writtenRecords() / seconds, grown.writtenBytes() / seconds);
    }
}
