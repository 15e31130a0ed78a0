package io.ottla.broker.tier.wiring;

import io.ottla.broker.metrics.BeanValue;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.part.Figures;
import io.ottla.broker.tier.TierSnapshot;
import io.ottla.broker.tier.read.ReadCounts;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The metrics of tiered storage. The beans have Kafka's names, and count all topics together. */
public record TierFigures(Supplier<TierSnapshot> tier, Supplier<ReadCounts> reads) implements Figures {
    private static final String PREFIX = "kafka.server:type=BrokerTopicMetrics,name=";

    @Override
    public Supplier<List<Sample>> newReader(int seriesMax) {
        TierValues values = new TierValues(seriesMax);
        return () -> values.samples(tier.get(), reads.get());
    }

    @Override
    public List<BeanValue> beans() {
        return List.of(
                rate("RemoteCopyRequestsPerSec", "requests", () -> tier.get().uploadedSegments()),
                rate("RemoteCopyBytesPerSec", "bytes", () -> tier.get().uploadedBytes()),
                rate("RemoteCopyErrorsPerSec", "requests", () -> tier.get().failures()),
                rate("RemoteDeleteRequestsPerSec", "requests", () -> tier.get().deletedSegments()),
                rate("RemoteFetchBytesPerSec", "bytes", () -> reads.get().downloadedBytes()),
                rate("RemoteFetchErrorsPerSec", "requests", () -> reads.get().failures()),
                sum("RemoteCopyLagSegments", led -> led.backlog().segments()),
                sum("RemoteCopyLagBytes", led -> led.backlog().bytes()),
                sum("RemoteLogSizeBytes", TierSnapshot.Led::remoteBytes),
                sum("RemoteLogMetadataCount", TierSnapshot.Led::remoteSegments));
    }

    private static BeanValue rate(String name, String events, LongSupplier count) {
        return new BeanValue.Rate(PREFIX + name, events, count);
    }

    private BeanValue sum(String name, ToLongFunction<TierSnapshot.Led> value) {
        return new BeanValue.Gauge(
                PREFIX + name,
                () -> tier.get().partitions().stream().mapToLong(value).sum());
    }
}
