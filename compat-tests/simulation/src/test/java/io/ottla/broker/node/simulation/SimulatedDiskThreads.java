package io.ottla.broker.node.simulation;

import io.ottla.broker.data.cleaner.CleanerWork;
import io.ottla.broker.data.logs.KeeperThread;
import io.ottla.broker.data.logs.RunningDiskThreads;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.part.machine.Machine;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The disk threads of a simulated node. Tasks of the pools take a random time, and so may overtake each other. */
final class SimulatedDiskThreads implements RunningDiskThreads, KeeperThread {
    private static final int TASK_MAX_MS = 3;

    private final Machine machine;
    private final MainThread main;
    private final KeeperOwner keeper;
    private final PoolOwner pools;
    private final DiskSpeed speed;

    SimulatedDiskThreads(Machine machine, MainThread main, KeeperOwner keeper, PoolOwner pools, DiskSpeed speed) {
        this.speed = speed;
        this.machine = machine;
        this.main = main;
        this.keeper = keeper;
        this.pools = pools;
    }

    private void submit(Runnable task, Consumer<Optional<Throwable>> done) {
        pools.tasks.after(
                machine.random().nextInt(TASK_MAX_MS), () -> pools.runWithWaits(() -> DiskWork.run(task, done)));
    }

    @Override
    public KeeperThread keeper() {
        return this;
    }

    @Override
    public void execute(Runnable task) {
        keeper.tasks.execute(task);
    }

    @Override
    public void later(long delayMs, Runnable task) {
        keeper.tasks.after(delayMs, task);
    }

    @Override
    public long nowMs() {
        return machine.nowMs();
    }

    /** Logs are recovered at once, since the keeper blocks until they are. */
    @Override
    public Executor recoverers() {
        return Runnable::run;
    }

    @Override
    public DiskWork flushers() {
        return this::submit;
    }

    @Override
    public DiskWork readers() {
        return this::submit;
    }

    /** The bytes reach the file at once, and the calls return late. */
    @Override
    public DiskWork writers(Path dir) {
        return (task, done) -> pools.tasks.after(machine.random().nextInt(TASK_MAX_MS), () -> {
            long beforeMs = speed.spentMs();
            DiskWork.run(
                    task, failure -> pools.runAfterWait(speed.spentMs() - beforeMs, dir, () -> done.accept(failure)));
        });
    }

    @Override
    public DiskWork journalWriters(Path dir) {
        return this::submit;
    }

    @Override
    public DiskWork closers() {
        return this::submit;
    }

    @Override
    public CleanerWork cleaners() {
        return new CleanerWork(this::submit, threads -> {}, (job, bytes, isCancelled) -> {});
    }

    @Override
    public DiskWork copiers() {
        return this::submit;
    }

    @Override
    public void endRecoveries() {
        // None is running.

    }

    @Override
    public void endFlushes() {
        main.await(() -> pools.workAtMs() == Owner.NEVER, Owner.NEVER);
    }

    @Override
    public void endRest() {
        endFlushes();
        main.await(() -> !keeper.waits.isWaiting() && keeper.workAtMs() > machine.steadyMs(), Owner.NEVER);
        keeper.tasks.clear();
    }
}
