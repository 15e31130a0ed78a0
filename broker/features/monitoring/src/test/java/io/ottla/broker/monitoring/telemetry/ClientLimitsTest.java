package io.ottla.broker.monitoring.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.budget.CacheShare;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.telemetry.internals.SinglePointMetric;
import org.junit.jupiter.api.Test;

/** Clients take a limited amount of memory, for a limited time. */
class ClientLimitsTest {
    private static final Series[] NO_SERIES = {};

    private final PushedTo broker = new PushedTo();
    private final PushedTo.Client client = broker.client("a");

    @Test
    void aClientDisappearsThreeIntervalsAfterItsLastValues() {
        broker.advance(PushedTo.INTERVAL_MS);
        client.push(Otlp.gauge("x", 1));
        broker.advance(3 * PushedTo.INTERVAL_MS - 1);
        client.get();
        assertThat(broker.values()).hasSize(1);
        assertThat(broker.samples()).contains(level("instances", 1), level("series", 2));

        broker.advance(1);

        assertThat(broker.values()).isEmpty();
        assertThat(broker.samples()).contains(level("instances", 0), level("series", 0));
    }

    @Test
    void aClientThatHasClosedDisappearsWithinAMinute() {
        client.send(client.request(Otlp.gauge("x", 1)).terminating(true));
        assertThat(broker.values()).hasSize(1);

        broker.advance(60_000);

        assertThat(broker.values()).isEmpty();
    }

    @Test
    void theShardSweepsUntilNoClientIsLeft() {
        Shards shards = Shards.withoutThreads(1, 10);
        Shard shard = shards.all().getFirst();
        MetricsRegistry metrics = new MetricsRegistry();
        new ClientTelemetry(() -> shards, broker::configs, 100, metrics, StateBudget.unlimited())
                .get(client.identity(), new Answered<>(0));
        shard.turn(0);
        shard.turn(PushedTo.INTERVAL_MS);
        assertThat(metrics.snapshot()).contains(level("instances", 1));

        shard.turn(3 * PushedTo.INTERVAL_MS);

        assertThat(metrics.snapshot()).contains(level("instances", 0));
        assertThat(shard.nextTimerMs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void theClientThatWasSilentLongestMakesRoom() {
        broker.client("silent").push(Otlp.gauge("x", 1));
        client.push(Otlp.gauge("x", 1));
        for (int i = 1; i < ClientInstances.INSTANCES_MAX; i++) {
            broker.client("new");
        }

        assertThat(broker.values()).containsExactly("kafka_client_x{client_id=\"a\"} 1.0");
        assertThat(broker.samples()).contains(level("series", 2));
    }

    @Test
    void valuesBeyondTheLimitOfAClientAreCounted() {
        client.push(Otlp.delta("earlier", 1));
        client.reconnect();
        client.push(IntStream.range(0, Payload.POINTS_MAX + 3)
                .mapToObj(i -> Otlp.delta("x" + i, 1))
                .toArray(SinglePointMetric[]::new));

        assertThat(broker.values()).hasSize(Payload.POINTS_MAX);
        assertThat(broker.dropped()).isEqualTo(3);
    }

    @Test
    void aSeriesWithTooMuchTextIsCounted() {
        String text = "t".repeat(300);
        client.push(Otlp.gauge("x", 1, Map.of("a", text, "b", text, "c", text, "d", text)));

        assertThat(broker.values()).isEmpty();
        assertThat(broker.dropped()).isEqualTo(1);
    }

    @Test
    void aUserWithManyClientsLeavesRoomForOthers() {
        String text = "t".repeat(290);
        Map<String, String> labels = Map.of("a", text, "b", text, "c", text);
        for (int from = 0; broker.dropped() == 0; from += 500) {
            broker.client("many", "greedy")
                    .push(IntStream.range(from, from + 500)
                            .mapToObj(i -> Otlp.gauge("x" + i, 1, labels))
                            .toArray(SinglePointMetric[]::new));
        }
        long dropped = broker.dropped();

        client.push(Otlp.gauge("another", 1, labels));

        assertThat(broker.dropped()).isEqualTo(dropped);
    }

    @Test
    void aFullPoolServesOnlyTheSeriesThatItHas() {
        SeriesPool pool = unlimitedPool();
        Series old = new Series("old", "");
        for (int i = 0; i < SeriesPool.USES_MAX; i++) {
            pool.exchange("sender " + i, NO_SERIES, Map.of(old, 1.0));
        }

        assertThat(pool.exchange("sender 0", new Series[] {old}, Map.of(old, 2.0, new Series("new", ""), 1.0)))
                .isEqualTo(Map.of(old, 2.0));
    }

    @Test
    void distinctSeriesAreLimitedByTheirSize() {
        SeriesPool pool = unlimitedPool();
        String labels = "t".repeat(900);
        int tooMany = SeriesPool.BYTES_MAX / labels.length();
        for (int i = 0; i < tooMany; i++) {
            pool.exchange("sender " + i, NO_SERIES, Map.of(new Series("x" + i, labels), 1.0));
        }
        assertThat(pool.uses()).isLessThan(tooMany);

        Series[] held = {new Series("x0", labels)};
        assertThat(pool.exchange("sender 0", held, Map.of(new Series("y0", labels), 1.0)))
                .hasSize(1);
    }

    private static SeriesPool unlimitedPool() {
        return new SeriesPool(new CacheShare(StateBudget.unlimited(), StateKind.METRICS, 0, 50, "Full"));
    }

    private static Sample level(String name, int value) {
        return new Sample.Level(MetricName.of("client_metrics_" + name), value);
    }
}
