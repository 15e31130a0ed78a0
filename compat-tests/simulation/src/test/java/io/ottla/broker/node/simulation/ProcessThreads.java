package io.ottla.broker.node.simulation;

import io.ottla.broker.config.StorageSettings;
import io.ottla.broker.data.logs.RunningDiskThreads;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.part.machine.Threads;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.broker.shard.Waiting;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.driver.ControllerTurns;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.disk.DiskCall;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The threads of a {@link SimulatedProcess}, and the faults that hold up some of them. */
final class ProcessThreads implements Threads {
    final MainThread main;
    final DiskSpeed speed = new DiskSpeed();
    private final Machine machine;
    private final ClusterPlan plan;
    private final int shardCount;
    private final List<Owner> owners = new ArrayList<>();
    private final List<ShardOwner> dataShards = new ArrayList<>();
    private final List<MainThread> waiters = new ArrayList<>();

    /** The waits of the shards, the keeper and the controller. */
    private final List<DiskWaits> ownWaits = new ArrayList<>();

    private final KeeperOwner keeper;
    private final PoolOwner pools;
    private Optional<ControllerOwner> controller = Optional.empty();
    private long diskIsSlowUntilMs;
    private Owner last;

    /** @param shardCount the number of shards for partitions, whatever cores the real machine has */
    ProcessThreads(Machine machine, ClusterPlan plan, int shardCount) {
        this.plan = plan;
        this.machine = machine;
        this.shardCount = shardCount;
        main = add(new MainThread(machine::steadyMs));
        keeper = add(new KeeperOwner(machine::steadyMs, speed));
        pools = add(new PoolOwner(machine::steadyMs, speed));
        ownWaits.add(keeper.waits);
    }

    private <T extends Owner> T add(T owner) {
        owners.add(owner);
        return owner;
    }

    TaskQueue newQueue() {
        return add(new TaskQueue(machine::steadyMs));
    }

    /** Lets a random thread do a piece of work. Returns false if none has work now. */
    boolean work() {
        long nowMs = machine.steadyMs();
        int first = machine.random().nextInt(owners.size());
        for (int i = 0; i < owners.size(); i++) {
            Owner owner = owners.get((first + i) % owners.size());
            if (owner.dueMs() <= nowMs) {
                last = owner;
                owner.work();
                return true;
            }
        }
        return false;
    }

    /** True if the last piece of work was the turn of a shard with partitions. */
    boolean hasTurnedShard() {
        return dataShards.contains(last);
    }

    /** Blocks the thread that is working now. */
    void sleep(long ms) {
        if (!(last instanceof MainThread thread) || last == main) {
            throw new AssertionError("only the threads of a pool may wait for the store");
        }
        thread.await(() -> false, ms);
    }

    long dueMs() {
        long dueMs = Owner.NEVER;
        for (Owner owner : owners) {
            dueMs = Math.min(dueMs, owner.dueMs());
        }
        return dueMs;
    }

    Optional<ControllerOwner> controller() {
        return controller;
    }

    /**
     * Delays all work that needs the disk, except for that of the shards and the controller. In a hurried cluster, each
     * write to one folder also takes another time from now on.
     */
    void slowDisk(long ms) {
        if (plan.pace() == Pace.HURRIED) {
            List<Path> dirs = plan.logDirs();
            speed.set(
                    dirs.get(machine.random().nextInt(dirs.size())),
                    12L * machine.random().nextInt(4));
        }
        keeper.holdUntil(machine.steadyMs() + ms);
        pools.holdUntil(machine.steadyMs() + ms);
        diskIsSlowUntilMs = Math.max(diskIsSlowUntilMs, machine.steadyMs() + ms);
    }

    void slowMetadata(long ms) {
        controller.ifPresent(owner -> owner.holdUntil(machine.steadyMs() + ms));
    }

    /** Lets one shard hang in its next write, until {@code ms} from now. */
    void hangShard(long ms) {
        if (!dataShards.isEmpty()) {
            dataShards.get(machine.random().nextInt(dataShards.size())).hangUntil(machine.steadyMs() + ms);
            diskIsSlowUntilMs = Math.max(diskIsSlowUntilMs, machine.steadyMs() + ms);
        }
    }

    void overlookPause(long ms) {
        dataShards.forEach(shard -> shard.overlookPauseUntil(machine.steadyMs() + ms));
    }

    boolean isDiskSlow() {
        return machine.steadyMs() < diskIsSlowUntilMs || speed.isAnySlow() || isAnyWaiting();
    }

    /** Runs in each turn, where a stream would cost too much. */
    private boolean isAnyWaiting() {
        for (DiskWaits thread : ownWaits) {
            if (thread.isWaiting()) {
                return true;
            }
        }
        return pools.hasThreads();
    }

    /** Called within each call to the disk. Only the pools wait for reads: the other threads read from the page cache. */
    void calls(Operation operation, Path file) {
        long callMs = speed.spend(operation, file);
        long untilMs = machine.steadyMs() + callMs;
        if (operation == Operation.WRITE) {
            dataShards.forEach(shard -> shard.writesUntil(untilMs, file));
            keeper.waits.waitUntil(untilMs, file);
        } else if (callMs > 0) {
            (operation == Operation.READ ? pools.threads().stream() : waits())
                    .forEach(thread -> thread.waitUntil(untilMs, file));
        }
    }

    private Stream<DiskWaits> waits() {
        List<DiskWaits> all = new ArrayList<>(pools.threads());
        all.addAll(ownWaits);
        return all.stream();
    }

    List<DiskCall> pendingDiskCalls() {
        return isAnyWaiting()
                ? waits().flatMap(thread -> thread.pendingCalls().stream()).toList()
                : List.of();
    }

    void heal() {
        owners.forEach(owner -> owner.holdUntil(0));
        dataShards.forEach(shard -> shard.hangUntil(0));
        waits().forEach(DiskWaits::end);
        speed.heal();
        diskIsSlowUntilMs = 0;
    }

    void kill() {
        main.kill();
        waiters.forEach(MainThread::kill);
        waits().forEach(DiskWaits::kill);
    }

    @Override
    public Shards startShards(String name, int count) {
        boolean isForData = name.equals("shard");
        Shards shards = Shards.withoutThreads(isForData ? shardCount : count, SHARD_INBOX_CAPACITY);
        for (Shard shard : shards.all()) {
            ShardOwner owner = add(new ShardOwner(shard, machine, isForData ? speed : new DiskSpeed()));
            if (isForData) {
                ownWaits.add(dataShards.size(), owner.waits);
                dataShards.add(owner);
            }
        }
        return shards;
    }

    @Override
    public RunningDiskThreads startDiskThreads(StorageSettings storage) {
        return new SimulatedDiskThreads(machine, main, keeper, pools, speed);
    }

    @Override
    public Worker startWorker(String name) {
        return new Worker(pools.tasks, () -> {});
    }

    @Override
    public void startWaiter(String name, Consumer<Waiting> task) {
        MainThread thread = newWaiter();
        thread.begin(() -> task.accept(thread));
    }

    @Override
    public Pool startPool(String name) {
        return new SimulatedPool(this::newWaiter);
    }

    private MainThread newWaiter() {
        MainThread thread = add(new MainThread(machine::steadyMs));
        waiters.add(thread);
        return thread;
    }

    @Override
    public Controller startController(
            ControllerSettings settings,
            ControllerEnvironment environment,
            QuorumNetwork network,
            Consumer<ClusterImage> ownCopy)
            throws IOException {
        ControllerTurns turns = new ControllerTurns(settings, environment, network, ownCopy, machine::steadyMs);
        controller = Optional.of(add(new ControllerOwner(turns, main, plan, machine::steadyMs, speed)));
        ownWaits.add(controller.get().waits);
        return controller.get();
    }

    @Override
    public void runUndisturbed(String name, Runnable task) {
        task.run();
    }

    @Override
    public void await(CompletableFuture<?> done, long patienceMs)
            throws InterruptedException, ExecutionException, TimeoutException {
        main.await(done, patienceMs);
    }
}
