package io.ottla.broker.part.machine;

import io.ottla.broker.config.StorageSettings;
import io.ottla.broker.data.logs.RunningDiskThreads;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Shards;
import io.ottla.broker.shard.Waiting;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.image.ClusterImage;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Starts the owners of a node's state. The caller ends what it has started. */
public interface Threads extends Waiting {
    /** The highest number of messages that wait for a shard. Enough for all partitions of all requests in flight. */
    int SHARD_INBOX_CAPACITY = 1 << 20;

    /** @param end lets the thread end after its waiting tasks */
    record Worker(Executor tasks, Runnable end) {}

    /** @param name a part of the names of the threads */
    Shards startShards(String name, int count);

    RunningDiskThreads startDiskThreads(StorageSettings storage);

    /** Starts a thread for occasional work. */
    Worker startWorker(String name);

    /** Starts a pool with room for one thread. */
    Pool startPool(String name);

    /** Starts a thread that ends with its task. The task blocks only by the {@link Waiting} that it gets. */
    void startWaiter(String name, Consumer<Waiting> task);

    /**
     * Opens and starts a controller whose quorum may have other members.
     *
     * @param ownCopy gets the metadata in this node's own log, before the controller joins the quorum
     */
    Controller startController(
            ControllerSettings settings,
            ControllerEnvironment environment,
            QuorumNetwork network,
            Consumer<ClusterImage> ownCopy)
            throws IOException;

    /** Runs a task to its end. An interrupt of the caller does not disturb the task. */
    void runUndisturbed(String name, Runnable task);
}
