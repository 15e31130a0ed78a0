package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.storage.disk.Preload;

/** Runs the {@link Preload}s of a shard's logs on threads that flushes do not need. Owned by the shard. */
final class Preloads {
    private final Shard shard;
    private final DiskWork threads;

    /** The threads read it too. */
    private volatile boolean isStopped;

    Preloads(Shard shard, DiskWork threads) {
        this.shard = shard;
        this.threads = threads;
    }

    void run(Preload preload) {
        submit(preload, () -> {});
    }

    /** The shard gets {@code loaded} after the preload. During a stop, the message may not come. */
    void run(Preload preload, ShardMessage loaded) {
        submit(preload, () -> shard.sendEvenIfFull(loaded));
    }

    private void submit(Preload preload, Runnable then) {
        if (!isStopped) {
            threads.forPreloads(preload.folder().getParent())
                    .submit(() -> loadUnlessStopped(preload), outcome -> then.run());
        }
    }

    private void loadUnlessStopped(Preload preload) {
        if (!isStopped) {
            preload.run();
        }
    }

    /** Skips the queued preloads. Called before the threads end. */
    void stop() {
        isStopped = true;
    }
}
