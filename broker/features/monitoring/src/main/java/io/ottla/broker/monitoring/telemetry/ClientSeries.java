package io.ottla.broker.monitoring.telemetry;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The values of one client after a push. Never changed, so a scrape can read them on its own thread.
 *
 * @param labels the labels that name the client
 * @param series sorted
 * @param values one for each series
 */
record ClientSeries(String labels, Series[] series, double[] values) {
    static final ClientSeries NONE = new ClientSeries("", new Series[0], new double[0]);

    static ClientSeries of(String labels, SortedMap<Series, Double> values) {
        return new ClientSeries(
                labels,
                values.keySet().toArray(Series[]::new),
                values.values().stream().mapToDouble(Double::doubleValue).toArray());
    }

    boolean isEmpty() {
        return series.length == 0;
    }

    /**
     * The values after another push. A gauge that the push lacks is gone. A counter stays while the client has room
     * for it, since a client may leave out a delta of 0.
     */
    Map<Series, Double> after(List<Payload.Point> points) {
        Map<Series, Double> next = new LinkedHashMap<>();
        for (Payload.Point point : points) {
            Series one = Series.of(point);
            double value = point.value() + (point.isDelta() ? next.getOrDefault(one, valueOf(one)) : 0);
            // Java clients send NaN for an average of nothing.
            if (Double.isFinite(value) && (point.value() >= 0 || !one.isCounter())) {
                next.put(one, value);
            }
        }
        for (int i = 0; i < series.length && next.size() < Payload.POINTS_MAX; i++) {
            if (series[i].isCounter()) {
                next.putIfAbsent(series[i], values[i]);
            }
        }
        return next;
    }

    private double valueOf(Series one) {
        int index = Arrays.binarySearch(series, one);
        return index < 0 ? 0 : values[index];
    }
}
