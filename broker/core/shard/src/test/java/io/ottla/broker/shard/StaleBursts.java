package io.ottla.broker.shard;

import java.util.function.LongSupplier;

/** For tests: lets the exact time of shards without threads differ from the time of their bursts. */
public final class StaleBursts {
    private StaleBursts() {}

    public static void setExactTime(Shards shards, LongSupplier steadyMs) {
        shards.all().forEach(shard -> shard.timeBy(steadyMs));
    }
}
