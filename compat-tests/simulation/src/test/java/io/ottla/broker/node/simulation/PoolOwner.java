package io.ottla.broker.node.simulation;

import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** The pools of a simulated process. A task that waits for a slow sync or read has a thread of its own. */
final class PoolOwner extends Owner {
    private static final int FIRST_THREAD_ID = 1_000;

    final TaskQueue tasks;
    private final LongSupplier clockMs;
    private final DiskSpeed speed;
    private final List<DiskWaits> threads = new ArrayList<>();
    private int nextThreadId = FIRST_THREAD_ID;

    PoolOwner(LongSupplier clockMs, DiskSpeed speed) {
        this.tasks = new TaskQueue(clockMs);
        this.clockMs = clockMs;
        this.speed = speed;
    }

    /** Runs the rest of the present task so that it can wait in the middle of a sync or a read. */
    void runWithWaits(Runnable rest) {
        if (speed.isSlow(Operation.FORCE) || speed.isSlow(Operation.READ)) {
            run(newThread(), rest);
        } else {
            rest.run();
        }
    }

    /** Runs {@code rest} after a wait for the disk of {@code dir}. */
    void runAfterWait(long waitMs, Path dir, Runnable rest) {
        if (!speed.isSlow(Operation.FORCE)) {
            tasks.after(waitMs, rest);
            return;
        }
        DiskWaits thread = newThread();
        run(thread, () -> {
            thread.waitUntil(clockMs.getAsLong() + waitMs, dir);
            rest.run();
        });
    }

    private DiskWaits newThread() {
        threads.add(new DiskWaits(clockMs, nextThreadId++));
        return threads.getLast();
    }

    private void run(DiskWaits thread, Runnable task) {
        thread.work(task, true);
        if (!thread.isWaiting()) {
            threads.remove(thread);
        }
    }

    boolean hasThreads() {
        return !threads.isEmpty();
    }

    List<DiskWaits> threads() {
        return List.copyOf(threads);
    }

    @Override
    long workAtMs() {
        long atMs = tasks.workAtMs();
        for (DiskWaits thread : threads) {
            atMs = Math.min(atMs, thread.workAtMs(NEVER));
        }
        return atMs;
    }

    @Override
    void work() {
        for (DiskWaits thread : threads) {
            if (thread.workAtMs(NEVER) <= clockMs.getAsLong()) {
                run(thread, () -> {});
                return;
            }
        }
        tasks.work();
    }
}
