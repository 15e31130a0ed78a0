package io.ottla.broker.monitoring.telemetry;

import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.GetTelemetrySubscriptionsResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The metrics that a client is to push, and how often.
 *
 * @param prefixes the beginnings of the metrics' names, sorted; only {@link #ALL} for all metrics
 */
record Terms(List<String> prefixes, int intervalMs) {
    static final String ALL = "*";

    /** The terms of a client that no subscription matches. No client gets a longer interval, as in Kafka. */
    static final Terms NOTHING = new Terms(List.of(), 300_000);

    /** Java clients up to 3.9.1 and 4.0.0 take the first, and fail if they cannot load it. Every JVM has gzip. */
    private static final List<Compression> COMPRESSIONS =
            List.of(Compression.GZIP, Compression.ZSTD, Compression.LZ4, Compression.SNAPPY);

    /** The metrics of both terms, at the shorter interval. */
    Terms and(Terms other) {
        SortedSet<String> both = new TreeSet<>(prefixes);
        both.addAll(other.prefixes);
        return new Terms(both.contains(ALL) ? List.of(ALL) : List.copyOf(both), Math.min(intervalMs, other.intervalMs));
    }

    /** The id by which a client names these terms. All brokers compute the same, so it can push to any of them. */
    int subscriptionId(Uuid instanceId) {
        CRC32C checksum = new CRC32C();
        checksum.update((instanceId + " " + intervalMs + " " + prefixes).getBytes(StandardCharsets.UTF_8));
        return (int) checksum.getValue();
    }

    GetTelemetrySubscriptionsResponse response(Uuid instanceId, int payloadBytesMax) {
        List<Byte> compressions = COMPRESSIONS.stream()
                // The check loads native code, which is needless for a client that will not push.
                .filter(compression -> prefixes.isEmpty() || compression.isAvailable())
                .map(compression -> (byte) compression.id())
                .toList();
        return new GetTelemetrySubscriptionsResponse()
                .clientInstanceId(instanceId)
                .subscriptionId(subscriptionId(instanceId))
                .requestedMetrics(prefixes)
                .pushIntervalMs(intervalMs)
                .acceptedCompressionTypes(compressions)
                .telemetryMaxBytes(payloadBytesMax)
                .deltaTemporality(true);
    }
}
