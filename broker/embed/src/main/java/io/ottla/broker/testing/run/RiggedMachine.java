package io.ottla.broker.testing.run;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.part.machine.Threads;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskCall;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** A real machine, except for its servers. */
record RiggedMachine(Machine real, UnaryOperator<Server> ofBroker, UnaryOperator<Server> ofController)
        implements Machine {
    @Override
    public Server bind(List<ListenAddress> listeners, ServerSettings settings, Optional<Shards> shards, Metrics metrics)
            throws IOException {
        return (shards.isPresent() ? ofBroker : ofController).apply(real.bind(listeners, settings, shards, metrics));
    }

    @Override
    public Disk disk() {
        return real.disk();
    }

    @Override
    public List<DiskCall> pendingDiskCalls() {
        return real.pendingDiskCalls();
    }

    @Override
    public long nowMs() {
        return real.nowMs();
    }

    @Override
    public long steadyMs() {
        return real.steadyMs();
    }

    @Override
    public RandomGenerator random() {
        return real.random();
    }

    @Override
    public ObjectStore openStore(StoreSettings settings) {
        return real.openStore(settings);
    }

    @Override
    public Threads threads() {
        return real.threads();
    }

    @Override
    public int segmentFilesMax() {
        return real.segmentFilesMax();
    }

    @Override
    public long pageCacheBytes() {
        return real.pageCacheBytes();
    }
}
