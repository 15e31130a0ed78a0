package io.ottla.broker.monitoring.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.FetchRequest;
import org.junit.jupiter.api.Test;

class RequestBeansTest {
    private static final String NAME = "kafka.network:type=RequestMetrics,name=";
    private static final String RATE = NAME + "RequestsPerSec,request=FetchConsumer,version=12";
    private static final String TIME = NAME + "TotalTimeMs,request=FetchConsumer";

    private final ShownBeans shown = new ShownBeans();
    private final RequestBeans requests = new RequestBeans(shown.registry);

    private void fetch(int times, int replicaId, long durationUs) {
        for (int i = 0; i < times; i++) {
            requests.answered(ApiKey.FETCH, (short) 12, new FetchRequest().replicaId(replicaId), durationUs);
        }
    }

    @Test
    void fetchesCountTogetherAndByTheirSender() throws Exception {
        fetch(2, -1, 0);
        fetch(3, 0, 0);

        assertThat(shown.names(NAME + "RequestsPerSec,*")).hasSize(3).contains(RATE);
        assertThat(shown.read(RATE, "Count")).isEqualTo(2L);
        assertThat(shown.read(RATE.replace("Consumer", "Follower"), "Count")).isEqualTo(3L);
        assertThat(shown.read(RATE.replace("Consumer", ""), "Count")).isEqualTo(5L);
    }

    @Test
    void ratesDecayWithTheirMinutes() throws Exception {
        fetch(1, -1, 0);
        shown.registry.tick();
        fetch(49, -1, 0);
        shown.passSeconds(5);
        assertThat(shown.read(RATE, "FifteenMinuteRate")).isEqualTo(10.0);

        shown.passSeconds(60);

        assertThat((double) shown.read(RATE, "OneMinuteRate")).isCloseTo(3.68, within(0.01));
        assertThat((double) shown.read(RATE, "FiveMinuteRate")).isCloseTo(8.19, within(0.01));
        assertThat((double) shown.read(RATE, "FifteenMinuteRate")).isCloseTo(9.36, within(0.01));
        assertThat((double) shown.read(RATE, "MeanRate")).isCloseTo(0.77, within(0.01));
    }

    @Test
    void onlyPercentilesForgetAfterAMinute() throws Exception {
        fetch(1, -1, 101_000);
        shown.passSeconds(60);
        fetch(3, -1, 1_000);
        assertThat(shown.read(TIME, "99thPercentile")).isEqualTo(101.0);

        shown.passSeconds(5);

        assertThat((double) shown.read(TIME, "99thPercentile")).isBetween(1.0, 1.25);
        assertThat(shown.read(TIME, "Min")).isEqualTo(1.0);
        assertThat(shown.read(TIME, "Max")).isEqualTo(101.0);
        assertThat(shown.read(TIME, "Mean")).isEqualTo(26.0);
        assertThat(shown.read(TIME, "StdDev")).isEqualTo(50.0);
    }
}
