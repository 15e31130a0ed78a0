package io.ottla.compat.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Wrong pushes get Kafka's errors. Kafka answers them without a plug-in, too, although it does not list their API. */
class RefusedPushesTest extends OnBothTargets {
    private static final int BYTES_MAX = 1 << 20;
    private static final byte GZIP = 1;
    private static final byte SNAPPY = 2;
    private static final byte LZ4 = 3;
    private static final byte ZSTD = 4;

    private Subscription subscription;
    private RawConnection connection;

    @BeforeEach
    void subscribe() throws IOException {
        subscription = new Subscription(target, 200_000, "client_software_name=unknown");
        connection = new RawConnection(target);
        Await.until(
                Duration.ofSeconds(30),
                () -> "the subscription",
                () -> !get(Uuid.ZERO_UUID).requestedMetrics().isEmpty());
    }

    @AfterEach
    void unsubscribe() throws IOException {
        subscription.close();
        Await.until(
                Duration.ofSeconds(30),
                () -> "the end of the subscription",
                () -> get(Uuid.ZERO_UUID).requestedMetrics().isEmpty());
        connection.close();
    }

    @Test
    void garbageAndExcessAreRefused() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            // Each two bytes are a valid field of Protobuf.
            out.write("xx".repeat(BYTES_MAX).getBytes(StandardCharsets.UTF_8));
        }

        assertThat(push(ofNewClient().setClientInstanceId(Uuid.ZERO_UUID))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(push(ofNewClient().setCompressionType((byte) 9))).isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(push(ofNewClient().setMetrics(ByteBuffer.allocate(BYTES_MAX + 1))))
                .isEqualTo(Errors.TELEMETRY_TOO_LARGE);
        assertThat(push(ofNewClient().setCompressionType(GZIP).setMetrics(ByteBuffer.allocate(50))))
                .isEqualTo(Errors.INVALID_RECORD);
        assertThat(push(ofNewClient().setCompressionType(GZIP).setMetrics(ByteBuffer.wrap(packed.toByteArray()))))
                .isEqualTo(isOttla() ? Errors.TELEMETRY_TOO_LARGE : Errors.INVALID_RECORD);
    }

    @Test
    void requestsOutOfTurnAreRefused() {
        PushTelemetryRequestData push = ofNewClient();
        assertThat(get(push.clientInstanceId()).errorCode()).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED.code());
        assertThat(push(push)).isEqualTo(Errors.NONE);
        assertThat(push(push)).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
        assertThat(push(push.setTerminating(true))).isEqualTo(Errors.NONE);
        assertThat(push(push)).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void aClientWithOutdatedTermsGetsThemAgainAtOnce() {
        PushTelemetryRequestData push = ofNewClient();
        int subscriptionId = push.subscriptionId();

        assertThat(push(push.setSubscriptionId(subscriptionId + 1))).isEqualTo(Errors.UNKNOWN_SUBSCRIPTION_ID);
        assertThat(get(push.clientInstanceId()))
                .isEqualTo(new GetTelemetrySubscriptionsResponseData()
                        .setClientInstanceId(push.clientInstanceId())
                        .setSubscriptionId(subscriptionId)
                        .setRequestedMetrics(List.of("*"))
                        .setPushIntervalMs(200_000)
                        .setAcceptedCompressionTypes(
                                isOttla() ? List.of(GZIP, ZSTD, LZ4, SNAPPY) : List.of(ZSTD, LZ4, GZIP, SNAPPY))
                        .setTelemetryMaxBytes(BYTES_MAX)
                        .setDeltaTemporality(true));
    }

    private boolean isOttla() {
        return target.kind() == TargetKind.OTTLA;
    }

    private PushTelemetryRequestData ofNewClient() {
        GetTelemetrySubscriptionsResponseData terms = get(Uuid.ZERO_UUID);
        return new PushTelemetryRequestData()
                .setClientInstanceId(terms.clientInstanceId())
                .setSubscriptionId(terms.subscriptionId());
    }

    private GetTelemetrySubscriptionsResponseData get(Uuid id) {
        return new GetTelemetrySubscriptionsResponseData(
                call(new GetTelemetrySubscriptionsRequestData().setClientInstanceId(id)), (short) 0);
    }

    private Errors push(PushTelemetryRequestData request) {
        return Errors.forCode(new PushTelemetryResponseData(call(request), (short) 0).errorCode());
    }

    private ByteBufferAccessor call(ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        try {
            connection.sendFrame(Requests.frame(api, 0, request));
            return Requests.body(connection.receiveFrame().orElseThrow(), api, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
