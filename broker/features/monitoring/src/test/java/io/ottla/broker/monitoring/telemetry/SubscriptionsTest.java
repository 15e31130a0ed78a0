package io.ottla.broker.monitoring.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.GetTelemetrySubscriptionsResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscriptions decide what a client pushes, and how often. */
class SubscriptionsTest {
    private final PushedTo broker = new PushedTo();

    @Test
    void aClientGetsAllMatchingMetricsAtTheShortestInterval() {
        broker.subscribe("all", "b", 2_000, "");
        broker.subscribe("shops", "a,b", 1_000, "client_id = shop-.*,client_software_name=java");
        broker.subscribe("half", "c", 100, "client_id=shop-.*,client_source_port=1");
        broker.subscribe("part", "d", 100, "client_id=shop");
        broker.subscribe("invalid", "e", 100, "client_id=(");

        GetTelemetrySubscriptionsResponse terms = broker.client("shop-1").terms;

        assertThat(terms.requestedMetrics()).containsExactly("a", "b");
        assertThat(terms.pushIntervalMs()).isEqualTo(1_000);
    }

    @Test
    void aStarStandsAloneAndNoIntervalExceedsFiveMinutes() {
        broker.subscribe("all", "a,*", 3_600_000, "");

        GetTelemetrySubscriptionsResponse terms = broker.client("a").terms;

        assertThat(terms.requestedMetrics()).containsExactly("*");
        assertThat(terms.pushIntervalMs()).isEqualTo(300_000);
    }

    @Test
    void aClientThatIsNotSelectedIsNotShown() {
        broker.subscribe("all", "*", 100, "client_id=b");
        broker.client("a").push(Otlp.gauge("x", 1));

        assertThat(broker.values()).isEmpty();
    }

    @Test
    void aChangeReachesAClientAtItsNextPush() {
        PushedTo.Client client = broker.client("a");
        client.push(Otlp.delta("x", 1));
        broker.subscribe("all", "y", 100, "");

        assertThat(client.send(client.request())).isEqualTo(ErrorCode.UNKNOWN_SUBSCRIPTION_ID);
        assertThat(client.get().requestedMetrics()).containsExactly("y");
        assertThat(broker.values()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, THROTTLING_QUOTA_EXCEEDED", "29999, THROTTLING_QUOTA_EXCEEDED", "30000, NONE", "-5000, NONE"})
    void aClientPushesOnceInAnInterval(long laterMs, ErrorCode expected) {
        PushedTo.Client client = broker.client("a");
        client.push();
        broker.advance(laterMs);

        assertThat(client.send(client.request())).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {".*a.*a.*a.*a.*b", "(a|aa)*b"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMatchThatTakesTooManyStepsFails(String pattern) {
        broker.subscribe("all", "*", 100, "client_id=" + pattern);

        assertThat(broker.client("a".repeat(30_000)).terms.requestedMetrics()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(|)", "^?", "(a{0}|b{0})"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMatchThatBacktracksWithoutReadingFails(String choice) {
        broker.subscribe("all", "*", 100, "client_id=" + choice.repeat(60));

        assertThat(broker.client("a").terms.requestedMetrics()).isEmpty();
    }
}
