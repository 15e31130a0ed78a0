package io.ottla.broker.monitoring.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficTally;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The counters of users and clients never fall, and their increases add up, while sources come and go. */
class TrafficValuesTest {
    private static final int SERIES_MAX = 5;

    private final TrafficTally tally = new TrafficTally();

    private static Map<MetricName, Long> counters(List<Sample> samples, String name) {
        return samples.stream()
                .filter(sample -> sample.name().name().equals(name))
                .collect(Collectors.toMap(Sample::name, sample -> ((Sample.Count) sample).sum()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"user_received_bytes_total", "client_received_bytes_total"})
    void increasesAddUpToTheTraffic(String name) {
        Random random = new Random(1);
        TrafficValues values = new TrafficValues(SERIES_MAX);
        Map<MetricName, Long> before = Map.of();
        Set<MetricName> everShown = new HashSet<>();
        for (int scrape = 0; scrape < 60; scrape++) {
            long sentBytes = addRandomTraffic(random);
            Map<MetricName, Long> now = counters(values.samples(tally.take(), 120_000), name);

            long increases = 0;
            for (Map.Entry<MetricName, Long> series : now.entrySet()) {
                long increase = series.getValue() - before.getOrDefault(series.getKey(), 0L);
                assertThat(increase).as("the increase of " + series.getKey()).isNotNegative();
                increases += increase;
            }
            assertThat(increases).isEqualTo(sentBytes);
            assertThat(now).hasSizeLessThanOrEqualTo(SERIES_MAX + 1);
            everShown.addAll(now.keySet());
            before = now;
        }
        assertThat(everShown).hasSizeGreaterThan(3 * SERIES_MAX);
    }

    /** Some periods have more clients than a tally keeps. A user and a client take the name of the shared series. */
    private long addRandomTraffic(Random random) {
        String heavy = "heavy-" + random.nextInt(30);
        long sum = request("(other)", "(other)", 50_000) + request(heavy, heavy, 500_000);
        for (int left = random.nextInt(5_000); left > 0; left--) {
            sum += request("user-" + random.nextInt(20), "id-" + random.nextInt(100_000), random.nextInt(100));
        }
        return sum;
    }

    private long request(String user, String clientId, int bytes) {
        TrafficTally.addRequest(tally.countOf(new ClientName(clientId, user)), bytes, 0);
        return bytes;
    }

    @Test
    void withoutPlacesAllTrafficIsInTheSharedSeries() {
        request("ann", "shop", 7);

        assertThat(counters(new TrafficValues(0).samples(tally.take(), 1), "user_received_bytes_total"))
                .isEqualTo(Map.of(MetricName.of("user_received_bytes_total", "user", "(other)"), 7L));
    }
}
