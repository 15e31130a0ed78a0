package io.ottla.broker.node.simulation;

import java.util.function.LongSupplier;

/** The simulated thread that owns the data folders. It waits for each write to a slow disk. */
final class KeeperOwner extends Owner {
    private static final int THREAD_ID = -1;

    final TaskQueue tasks;
    final DiskWaits waits;
    private final DiskSpeed speed;

    KeeperOwner(LongSupplier clockMs, DiskSpeed speed) {
        this.tasks = new TaskQueue(clockMs);
        this.waits = new DiskWaits(clockMs, THREAD_ID);
        this.speed = speed;
    }

    @Override
    long workAtMs() {
        return waits.workAtMs(tasks.workAtMs());
    }

    @Override
    void work() {
        waits.work(tasks::work, speed.delaysChanges());
    }
}
