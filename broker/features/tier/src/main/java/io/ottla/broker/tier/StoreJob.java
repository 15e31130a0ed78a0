package io.ottla.broker.tier;

import io.ottla.broker.shard.Waiting;
import java.io.IOException;

/** Work that blocks on the store. It must not touch what a shard owns. */
@FunctionalInterface
public interface StoreJob<T> {
    T run(Waiting waiting) throws IOException;
}
