package io.ottla.broker.monitoring.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.PushTelemetryRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.telemetry.internals.ClientTelemetryUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A subscription reaches clients of all versions, and must harm none of them. */
class ToleratedClientsTest {
    private final PushedTo broker = new PushedTo();
    private final PushedTo.Client client = broker.client("a");

    @Test
    void aPushWithNullHasNoMetrics() {
        PushTelemetryRequest empty = client.request().metrics(ByteBuffer.allocate(0));
        ByteBuffer bytes = Encoder.encode(empty, 0);
        // The length of the metrics stands before the number of tagged fields.
        bytes.put(bytes.limit() - 2, (byte) 0);
        var telemetry = new ClientTelemetry(
                () -> Shards.withoutThreads(1, 10),
                broker::configs,
                100,
                new MetricsRegistry(),
                StateBudget.unlimited());
        var handlers = new HandlerTable(TelemetryHandlers.of(telemetry, new Random(1)));

        var read = (PushTelemetryRequest) handlers.find(ApiKey.PUSH_TELEMETRY).read(new WireReader(bytes), 0);

        assertThat(read).isEqualTo(empty);
        assertThat(client.send(read)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void theFirstCompressionNeedsNoNativeCode() {
        assertThat(client.terms.acceptedCompressionTypes()).startsWith((byte) Compression.GZIP.id());
    }

    @ParameterizedTest
    @EnumSource
    void aPushThatIsTooLargeGetsTheErrorAfterWhichClientsGoOn(CompressionType type) throws IOException {
        var large = Otlp.of(Otlp.gauge("x", 1, Map.of("k", "v".repeat(PushedTo.BYTES_MAX))));

        assertThat(client.send(
                        client.request().compressionType(type.id).metrics(ClientTelemetryUtils.compress(large, type))))
                .isEqualTo(ErrorCode.TELEMETRY_TOO_LARGE);
    }
}
