package io.ottla.broker.monitoring.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.metrics.TopicTraffic.Sums;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the metrics of topics. The two topics with the most traffic and the two largest have series of their own. All
 * others share one series, so that the sum over all series is right.
 */
class TopicValuesTest {
    private static final long SCRAPE_MS = 15_000;

    private final TopicValues values = new TopicValues(2);
    private final Map<String, Sums> traffic = new HashMap<>();
    private final Map<String, Long> sizes = new HashMap<>();
    private long nowMs = 1;

    private Map<String, Long> read(String metric) {
        nowMs += SCRAPE_MS;
        return bySeries(values.samples(nowMs, traffic, sizes), metric);
    }

    static Map<String, Long> bySeries(List<Sample> samples, String metric) {
        return samples.stream()
                .filter(sample -> sample.name().name().equals(metric))
                .collect(Collectors.toMap(
                        sample -> String.join(" ", sample.name().labels().values()), TopicValuesTest::valueOf));
    }

    private static long valueOf(Sample sample) {
        return switch (sample) {
            case Sample.Count count -> count.sum();
            case Sample.Level level -> level.value();
            case Sample.Distribution distribution -> distribution.values().count();
        };
    }

    private void write(String topic, long bytes) {
        traffic.merge(topic, new Sums(1, bytes, 0), Sums::plus);
        sizes.merge(topic, bytes, Long::sum);
    }

    @Test
    void withinTheLimitEachTopicHasItsOwnSeries() {
        write("a", 10);
        write("b", 20);

        assertThat(read("topic_written_bytes_total")).isEqualTo(Map.of("a", 10L, "b", 20L));
        assertThat(read("topic_size_bytes")).isEqualTo(Map.of("a", 10L, "b", 20L));
    }

    @Test
    void aTopicWithoutTrafficHasItsSizeAndCountsZero() {
        sizes.put("quiet", 5L);

        assertThat(read("topic_size_bytes")).isEqualTo(Map.of("quiet", 5L));
        assertThat(read("topic_written_records_total")).isEqualTo(Map.of("quiet", 0L));
    }

    @Test
    void theLargestTopicsAreShownEvenWithoutTraffic() {
        IntStream.range(0, 10).forEach(i -> write("busy" + i, 100 + i));
        sizes.put("full", 1_000_000L);

        assertThat(read("topic_size_bytes")).containsOnlyKeys("busy9", "busy8", "full", TopicValues.OTHERS);
    }

    /**
     * Topics without series of their own share counters. If a shared counter fell, Prometheus would take that for a
     * restart, and add the counter's whole value again.
     */
    @Test
    void sharedCountersNeverFall() {
        IntStream.range(0, 10).forEach(i -> write("t" + i, 100 + i));
        long others = read("topic_written_bytes_total").get(TopicValues.OTHERS);

        for (int round = 0; round < 20; round++) {
            int loud = round % 10;
            write("t" + loud, 10_000L << round);
            Map<String, Long> shown = read("topic_written_bytes_total");

            assertThat(shown).containsKey("t" + loud).hasSizeLessThanOrEqualTo(5);
            assertThat(shown.get(TopicValues.OTHERS)).isGreaterThanOrEqualTo(others);
            others = shown.get(TopicValues.OTHERS);
        }
    }

    @Test
    void aTopicThatWasCreatedAgainBeginsAtZero() {
        write("t", 100);
        read("topic_written_bytes_total");
        traffic.put("t", new Sums(1, 7, 0));

        assertThat(read("topic_written_bytes_total")).isEqualTo(Map.of("t", 7L));
    }

    @Test
    void sharedCountersStayWhenATopicIsCreatedAgain() {
        IntStream.range(0, 4).forEach(i -> write("busy" + i, 10_000 + i));
        traffic.put("t", new Sums(10, 100, 50));
        assertThat(read("topic_read_bytes_total")).containsEntry(TopicValues.OTHERS, 50L);

        traffic.put("t", new Sums(1, 200, 0));

        assertThat(read("topic_read_bytes_total")).containsEntry(TopicValues.OTHERS, 50L);
    }

    /** Two series with the same labels would make Prometheus refuse all metrics. */
    @Test
    void eachSeriesAppearsOnce() {
        IntStream.range(0, 10).forEach(i -> write("t" + i, 100 + i));

        List<MetricName> names =
                values.samples(nowMs, traffic, sizes).stream().map(Sample::name).toList();

        assertThat(names).doesNotHaveDuplicates();
    }
}
