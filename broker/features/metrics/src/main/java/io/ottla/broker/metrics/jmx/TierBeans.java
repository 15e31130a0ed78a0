package io.ottla.broker.metrics.jmx;

import io.ottla.broker.tier.TierSnapshot;
import io.ottla.broker.tier.read.ReadCounts;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The beans of tiered storage, for all topics together. */
record TierBeans(Supplier<TierSnapshot> tier, Supplier<ReadCounts> reads, LongSupplier clockNs) {
    private static final String PREFIX = "kafka.server:type=BrokerTopicMetrics,name=";

    List<Bean<?>> all() {
        return List.of(
                meter("RemoteCopyRequestsPerSec", "requests", () -> tier.get().uploadedSegments()),
                meter("RemoteCopyBytesPerSec", "bytes", () -> tier.get().uploadedBytes()),
                meter("RemoteCopyErrorsPerSec", "requests", () -> tier.get().failures()),
                meter("RemoteDeleteRequestsPerSec", "requests", () -> tier.get().deletedSegments()),
                meter("RemoteFetchBytesPerSec", "bytes", () -> reads.get().downloadedBytes()),
                meter("RemoteFetchErrorsPerSec", "requests", () -> reads.get().failures()),
                sum("RemoteCopyLagSegments", led -> led.backlog().segments()),
                sum("RemoteCopyLagBytes", led -> led.backlog().bytes()),
                sum("RemoteLogSizeBytes", TierSnapshot.Led::remoteBytes),
                sum("RemoteLogMetadataCount", TierSnapshot.Led::remoteSegments));
    }

    private Bean<?> meter(String name, String events, LongSupplier count) {
        return new Meter(events, count, clockNs).bean(PREFIX + name);
    }

    private Bean<?> sum(String name, ToLongFunction<TierSnapshot.Led> value) {
        return Bean.gauge(
                PREFIX + name,
                () -> tier.get().partitions().stream().mapToLong(value).sum());
    }
}
