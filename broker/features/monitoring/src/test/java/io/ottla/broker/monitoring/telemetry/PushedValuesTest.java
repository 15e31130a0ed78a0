package io.ottla.broker.monitoring.telemetry;

import static io.ottla.broker.monitoring.telemetry.Otlp.delta;
import static io.ottla.broker.monitoring.telemetry.Otlp.gauge;
import static io.ottla.broker.monitoring.telemetry.Otlp.sum;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.monitoring.prometheus.PageSection;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.telemetry.internals.ClientTelemetryUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The page shows what clients push. */
class PushedValuesTest {
    private final PushedTo broker = new PushedTo();
    private final PushedTo.Client client = broker.client("a");

    @Test
    void deltasAddUpAndOtherValuesAreReplaced() {
        client.push(delta("org.apache.kafka.sent.total", 2), sum("read", 2), gauge("lag", 7L));
        client.reconnect();
        client.push(delta("org.apache.kafka.sent.total", 3), sum("read", 3), gauge("lag", 0.5));

        assertThat(broker.values())
                .containsExactly(
                        "kafka_client_lag{client_id=\"a\"} 0.5",
                        "kafka_client_read_total{client_id=\"a\"} 3.0",
                        "kafka_client_sent_total{client_id=\"a\"} 5.0");
    }

    @Test
    void onlyCountersOutlastAPushWithoutAUsableValue() {
        client.push(delta("sent", 2), gauge("lag", 7), gauge("average", 1));
        broker.advance(PushedTo.INTERVAL_MS);
        client.push(delta("sent", -1), gauge("average", Double.NaN));

        assertThat(broker.values()).containsExactly("kafka_client_sent_total{client_id=\"a\"} 2.0");
    }

    @Test
    void theLinesOfAMetricStandTogether() {
        client.push(gauge("y", 1), gauge("x", 1));
        broker.client("b").push(gauge("x", 1), gauge("y", 1));

        assertThat(broker.values())
                .map(line -> line.substring(0, line.indexOf('{')))
                .containsExactly("kafka_client_x", "kafka_client_x", "kafka_client_y", "kafka_client_y");
    }

    @Test
    void noTwoMetricsClaimOneNameInOpenMetrics() {
        client.push(gauge("x", 1), delta("x", 1), delta("y", 1));

        assertThat(broker.lines(PageSection.Format.OPEN_METRICS))
                .filteredOn(line -> line.startsWith("# TYPE kafka"))
                .containsExactly(
                        "# TYPE kafka_client_x gauge",
                        "# TYPE kafka_client_x_total unknown",
                        "# TYPE kafka_client_y counter");
    }

    @Test
    void aClientIsDescribedOnce() {
        client.push(gauge("x", 1), gauge("y", 1));

        assertThat(broker.lines(PageSection.Format.PROMETHEUS))
                .containsOnlyOnce(
                        "ottla_client_info{client_id=\"a\",client_software_name=\"java\",client_software_version=\"4.4\","
                                + "client_source_address=\"127.0.0.1\",group_id=\"billing\",user=\"ANONYMOUS\"} 1.0");
    }

    @Test
    void theTextOfAClientStaysText() {
        broker.client("\"} 1\nup{")
                .push(gauge("ü 1\nup", 1, Map.of("__name__", "ü\\", "client.id", "b", "1=\"", "\r")));

        assertThat(broker.values())
                .containsExactly(
                        "kafka_client___1_up{client_id=\"\\\"} 1?up{\",key_1__=\"?\",key___name__=\"ü\\\\\"} 1.0");
    }

    @Test
    void pointsThatPrometheusCannotTellApartAreOneSeries() {
        client.push(gauge("a.b", 1), gauge("a-b", 2, Map.of("topic", "")));

        assertThat(broker.values()).containsExactly("kafka_client_a_b{client_id=\"a\"} 2.0");
    }

    @ParameterizedTest
    @EnumSource
    void eachCompressionIsRead(CompressionType type) throws IOException {
        client.send(client.request()
                .compressionType(type.id)
                .metrics(ClientTelemetryUtils.compress(Otlp.of(gauge("x", 1)), type)));

        assertThat(broker.values()).containsExactly("kafka_client_x{client_id=\"a\"} 1.0");
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedPayloadIsReadOrRefused(CompressionType type) throws IOException {
        ByteBuffer whole = ClientTelemetryUtils.compress(Otlp.of(gauge("x", 1, Map.of("k", "v")), delta("y", 1)), type);
        Set<ErrorCode> answers = new HashSet<>();
        for (int i = 0; i < whole.limit(); i++) {
            ByteBuffer flipped = ByteBuffer.allocate(whole.limit())
                    .put(whole.duplicate())
                    .put(i, (byte) ~whole.get(i))
                    .flip();
            for (ByteBuffer damaged : List.of(flipped, whole.slice(0, i))) {
                client.reconnect();
                answers.add(
                        client.send(client.request().compressionType(type.id).metrics(damaged)));
            }
        }

        assertThat(answers).containsOnly(ErrorCode.NONE, ErrorCode.INVALID_RECORD);
    }
}
