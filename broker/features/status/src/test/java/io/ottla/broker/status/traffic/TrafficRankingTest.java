package io.ottla.broker.status.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.traffic.TrafficAmount;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The sources that get one of ten places, in periods of a minute. */
class TrafficRankingTest {
    private static final long MINUTE_MS = 60_000;

    private final TrafficRanking<String> ranking = new TrafficRanking<>(10, 10 * MINUTE_MS);

    private static Map<String, TrafficAmount> sources(String prefix, int count, double requests) {
        Map<String, TrafficAmount> sources = new TreeMap<>();
        IntStream.range(0, count).forEach(index -> sources.put(prefix + index, new TrafficAmount(0, 0, requests, 0)));
        return sources;
    }

    private Set<String> choose(Map<String, TrafficAmount> first, Map<String, TrafficAmount> second) {
        Map<String, TrafficAmount> all = new TreeMap<>(first);
        all.putAll(second);
        TrafficAmount total = all.values().stream().reduce(TrafficAmount.NONE, TrafficAmount::plus);
        return Set.copyOf(ranking.choose(all, total, MINUTE_MS));
    }

    @Test
    void aHeavyNewcomerGetsAPlaceAtOnce() {
        for (int minute = 0; minute < 30; minute++) {
            choose(sources("old", 10, 100), Map.of());
        }

        assertThat(choose(sources("old", 10, 100), sources("heavy", 1, 300)))
                .hasSize(10)
                .contains("heavy0");
    }

    @Test
    void sourcesOfSimilarSizeDoNotTakeTurns() {
        Set<String> before = choose(sources("old", 10, 100), Map.of());

        assertThat(choose(sources("old", 10, 100), sources("new", 5, 150))).isEqualTo(before);
    }

    @Test
    void tinyNewcomersTakeOnlyThePlacesOfIdleSources() {
        Set<String> before = choose(sources("steady", 1, 50), sources("first", 1_000, 1));
        for (int minute = 1; minute < 10; minute++) {
            assertThat(choose(sources("steady", 1, 1), sources(minute + "-", 1_000, 1)))
                    .isEqualTo(before);
        }

        assertThat(choose(sources("steady", 1, 1), sources("last", 1_000, 1)))
                .hasSize(10)
                .contains("steady0")
                .noneMatch(name -> name.startsWith("first"));
    }
}
