package io.ottla.broker.monitoring.prometheus;

import io.ottla.broker.metrics.HistogramSnapshot;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Converts the broker's metrics to those of Prometheus: {@code request_time_us{api="Fetch"}} becomes one series of the
 * histogram {@code ottla_request_time_seconds}.
 */
final class Exposition {
    private static final String PREFIX = "ottla_";
    private static final String TOTAL = "_total";
    private static final String INFO = "_info";

    /** Metrics that begin like this have the same names in all programs, and so get no {@link #PREFIX}. */
    private static final List<String> COMMON = List.of("process_", "jvm_");

    // Limits for the ends of the buckets, in seconds. Each bucket ends at a power of two, such as 64 microseconds.
    private static final double FIRST_BUCKET_END = 0.00005;
    private static final double LAST_BUCKET_END = 70;

    private Exposition() {}

    static MetricSnapshots of(List<Sample> samples) {
        List<MetricSnapshot> families = new ArrayList<>();
        families(samples, Sample.Count.class).forEach((name, series) -> families.add(counter(name, series)));
        families(samples, Sample.Level.class).forEach((name, series) -> families.add(gauge(name, series)));
        families(samples, Sample.Distribution.class).forEach((name, series) -> families.add(histogram(name, series)));
        return new MetricSnapshots(families);
    }

    private static <S extends Sample> Map<String, List<S>> families(List<Sample> samples, Class<S> kind) {
        return samples.stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .collect(Collectors.groupingBy(sample -> sample.name().name(), TreeMap::new, Collectors.toList()));
    }

    private static MetricSnapshot counter(String name, List<Sample.Count> series) {
        // The library adds this ending by itself.
        String what = name.endsWith(TOTAL) ? name.substring(0, name.length() - TOTAL.length()) : name;
        RecordedUnit unit = RecordedUnit.of(what);
        return new CounterSnapshot(
                metadata(name, what, unit),
                series.stream()
                        .map(count -> new CounterDataPointSnapshot(
                                unit.valueInBase(count.sum()), labels(count.name()), null, 0))
                        .toList());
    }

    private static MetricSnapshot gauge(String name, List<Sample.Level> series) {
        if (name.endsWith(INFO)) {
            return new InfoSnapshot(
                    // The library adds the ending by itself.
                    metadata(name, name.substring(0, name.length() - INFO.length()), RecordedUnit.of(name)),
                    series.stream()
                            .map(info -> new InfoDataPointSnapshot(labels(info.name())))
                            .toList());
        }
        RecordedUnit unit = RecordedUnit.of(name);
        return new GaugeSnapshot(
                metadata(name, name, unit),
                series.stream()
                        .map(level ->
                                new GaugeDataPointSnapshot(unit.valueInBase(level.value()), labels(level.name()), null))
                        .toList());
    }

    private static MetricSnapshot histogram(String name, List<Sample.Distribution> series) {
        RecordedUnit unit = RecordedUnit.of(name);
        return new io.prometheus.metrics.model.snapshots.HistogramSnapshot(
                metadata(name, name, unit),
                series.stream()
                        .filter(Exposition::isShown)
                        .map(distribution -> new HistogramDataPointSnapshot(
                                buckets(distribution.values(), unit),
                                unit.valueInBase(distribution.values().sum()),
                                labels(distribution.name()),
                                null,
                                0))
                        .toList());
    }

    /** Leaves out the many APIs that were never called. Each would take two dozen lines of zeros. */
    private static boolean isShown(Sample.Distribution distribution) {
        return distribution.name().labels().isEmpty() || distribution.values().count() > 0;
    }

    private static ClassicHistogramBuckets buckets(HistogramSnapshot values, RecordedUnit unit) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        long below = 0;
        for (int exponent = 0; unit.valueInBase(1L << exponent) <= LAST_BUCKET_END; exponent++) {
            double end = unit.valueInBase(1L << exponent);
            if (end >= FIRST_BUCKET_END) {
                long belowEnd = values.countBelowPowerOfTwo(exponent);
                buckets.bucket(end, belowEnd - below);
                below = belowEnd;
            }
        }
        return buckets.bucket(Double.POSITIVE_INFINITY, values.count() - below).build();
    }

    private static MetricMetadata metadata(String recordedName, String name, RecordedUnit unit) {
        String prefix = COMMON.stream().anyMatch(name::startsWith) ? "" : PREFIX;
        return new MetricMetadata(prefix + unit.nameInBase(name), HelpTexts.of(recordedName), unit.base());
    }

    private static Labels labels(MetricName name) {
        return Labels.of(
                List.copyOf(name.labels().keySet()), List.copyOf(name.labels().values()));
    }
}
