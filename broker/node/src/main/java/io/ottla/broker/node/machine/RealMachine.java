package io.ottla.broker.node.machine;

import io.ottla.broker.config.StorageSettings;
import io.ottla.broker.data.logs.PartitionThreads;
import io.ottla.broker.data.logs.RunningDiskThreads;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.part.machine.Threads;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Shards;
import io.ottla.broker.shard.Waiting;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.driver.ControllerStart;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskCall;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.disk.WatchedDisk;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** The computer that this JVM runs on, as one node uses it. */
public final class RealMachine implements Machine, Threads {
    private final Disk disk;
    private final RandomGenerator random = new SecureRandom();
    private final LongSupplier clockMs = System::currentTimeMillis;
    private final Consumer<Throwable> onFatal;

    /**
     * @param watchesDisk whether {@link #pendingDiskCalls} is needed
     * @param onFatal gets an exception that has ended a shard
     */
    public RealMachine(boolean watchesDisk, Consumer<Throwable> onFatal) {
        Disk files = FileDisk.withPageCache(SystemMemory::forHistory, this::steadyMs);
        this.disk = watchesDisk ? new WatchedDisk(files) : files;
        this.onFatal = onFatal;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public List<DiskCall> pendingDiskCalls() {
        return disk instanceof WatchedDisk watched ? watched.pendingCalls() : List.of();
    }

    @Override
    public long nowMs() {
        return clockMs.getAsLong();
    }

    @Override
    public long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public ObjectStore openStore(StoreSettings settings) {
        return ObjectStores.open(settings, random);
    }

    @Override
    public Threads threads() {
        return this;
    }

    @Override
    public int segmentFilesMax() {
        return OpenFiles.forSegments();
    }

    @Override
    public long pageCacheBytes() {
        return SystemMemory.forPageCache();
    }

    @Override
    public Server bind(List<ListenAddress> listeners, ServerSettings settings, Optional<Shards> shards, Metrics metrics)
            throws IOException {
        return new SocketServer(listeners, settings, shards, metrics);
    }

    @Override
    public Shards startShards(String name, int count) {
        return Shards.start(name, count, SHARD_INBOX_CAPACITY, clockMs, (thread, cause) -> onFatal.accept(cause));
    }

    @Override
    public RunningDiskThreads startDiskThreads(StorageSettings storage) {
        return new PartitionThreads(
                storage.recoveryThreadsPerLogDir() * storage.logDirs().size(),
                storage.cleaner().threads(),
                storage.moveThreads(),
                clockMs);
    }

    @Override
    public Worker startWorker(String name) {
        ExecutorService thread = Executors.newSingleThreadExecutor(task -> new Thread(task, "ottla-" + name));
        return new Worker(thread, thread::shutdown);
    }

    @Override
    public Pool startPool(String name) {
        return new ThreadPool(name, this);
    }

    @Override
    public void startWaiter(String name, Consumer<Waiting> task) {
        new Thread(() -> task.accept(this), "ottla-" + name).start();
    }

    @Override
    public Controller startController(
            ControllerSettings settings,
            ControllerEnvironment environment,
            QuorumNetwork network,
            Consumer<ClusterImage> ownCopy)
            throws IOException {
        return ControllerStart.open(settings, environment, network, ownCopy);
    }

    @Override
    public void await(CompletableFuture<?> done, long patienceMs)
            throws InterruptedException, ExecutionException, TimeoutException {
        done.get(patienceMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public void runUndisturbed(String name, Runnable task) {
        Thread thread = new Thread(task, "ottla-" + name);
        thread.start();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
