package io.ottla.broker.monitoring.telemetry;

import java.util.List;
import java.util.Map;

/**
 * The content of a push, in the client's own words.
 *
 * @param resource the attributes of the client as a whole, such as its group
 * @param pointsLeftOut the number of points beyond {@link #POINTS_MAX}
 */
record Payload(Map<String, String> resource, List<Point> points, int pointsLeftOut) {
    /** A Java client has about a hundred points, and more with each broker, topic, partition or state store. */
    static final int POINTS_MAX = 10_000;

    static final Payload EMPTY = new Payload(Map.of(), List.of(), 0);

    /**
     * One value of a metric.
     *
     * @param isMonotonic true for a sum that never falls
     * @param isDelta true if the value is the change since the push before
     */
    record Point(String metric, Map<String, String> attributes, double value, boolean isMonotonic, boolean isDelta) {}
}
