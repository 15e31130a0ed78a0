package io.ottla.broker.status.traffic;

import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the users or clients that have a time series of their own. For use by one thread.
 *
 * <p>While places are free, each newcomer gets one. After that, a newcomer takes the place of a source that has long
 * been idle, or of a source with less than half of the newcomer's share. A tiny newcomer takes no active source's place.
 * So a flood of invented client ids neither hides a heavy client, nor makes new series at each reading.
 */
public final class TrafficRanking<S> {
    /** Sources of similar size do not take turns. */
    private static final double LEAD = 2;

    private final int placesMax;
    private final long memoryMs;
    private final Map<S, Place> places = new LinkedHashMap<>();

    /**
     * @param share of the traffic in the last period
     * @param averageShare of all periods, weighted by their age
     */
    private record Place(double share, double averageShare, long idleMs) {
        static final Place NEW = new Place(0, 0, 0);

        double weight() {
            return Math.max(share, averageShare);
        }
    }

    /** @param memoryMs traffic of this age counts half, and a source is idle after this time without traffic */
    public TrafficRanking(int placesMax, long memoryMs) {
        this.placesMax = placesMax;
        this.memoryMs = memoryMs;
    }

    /**
     * Returns the sources that have a place after one more period. The set is valid until the next call.
     *
     * @param total the traffic of the period, also that of sources which are not in {@code traffic}
     */
    public Set<S> choose(Map<S, TrafficAmount> traffic, TrafficAmount total, long spanMs) {
        places.replaceAll((source, place) -> after(place, shareOf(source, traffic, total), spanMs));
        Queue<S> weakestFirst = places.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing((Place place) -> !isIdle(place)).thenComparingDouble(Place::weight)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(ArrayDeque::new));
        Map<S, TrafficAmount> newcomers = new LinkedHashMap<>(traffic);
        newcomers.keySet().removeIf(places::containsKey);
        for (S newcomer : TrafficReport.largestFirst(newcomers, total)) {
            double share = shareOf(newcomer, traffic, total);
            if (places.size() == placesMax) {
                if (weakestFirst.isEmpty() || !givesWay(places.get(weakestFirst.element()), share)) {
                    break;
                }
                places.remove(weakestFirst.remove());
            }
            places.put(newcomer, after(Place.NEW, share, spanMs));
        }
        return Collections.unmodifiableSet(places.keySet());
    }

    private double shareOf(S source, Map<S, TrafficAmount> traffic, TrafficAmount total) {
        return traffic.getOrDefault(source, TrafficAmount.NONE).shareOf(total);
    }

    private Place after(Place before, double share, long spanMs) {
        double kept = Math.pow(0.5, (double) spanMs / memoryMs);
        return new Place(
                share, kept * before.averageShare() + (1 - kept) * share, share > 0 ? 0 : before.idleMs() + spanMs);
    }

    private boolean isIdle(Place place) {
        return place.idleMs() >= memoryMs;
    }

    private boolean givesWay(Place weakest, double newcomerShare) {
        boolean isTiny = newcomerShare < 1 / (LEAD * placesMax);
        return isIdle(weakest) || (!isTiny && newcomerShare > LEAD * weakest.weight());
    }
}
