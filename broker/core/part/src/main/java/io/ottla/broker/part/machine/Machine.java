package io.ottla.broker.part.machine;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskCall;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The computer that a node runs on. Any thread may use it. */
public interface Machine {
    Disk disk();

    /** The calls to {@link #disk} that have not returned yet. */
    List<DiskCall> pendingDiskCalls();

    /** The time of day, in milliseconds since the epoch. */
    long nowMs();

    /** The time by a clock that never jumps, counted from any moment. */
    long steadyMs();

    /** The source of ids and secrets. */
    RandomGenerator random();

    Threads threads();

    /** Opens the store of tiered storage, without waiting for it. */
    ObjectStore openStore(StoreSettings settings);

    /** The number of segment files that may stay open. */
    int segmentFilesMax();

    /** About how many bytes of the logs the kernel can keep in memory. */
    long pageCacheBytes();

    /**
     * Opens listeners, without accepting connections yet.
     *
     * @param shards the shards that work on the requests; empty for the listener of a controller
     * @throws IOException when a listener cannot be opened; none stays open then
     */
    Server bind(List<ListenAddress> listeners, ServerSettings settings, Optional<Shards> shards, Metrics metrics)
            throws IOException;
}
