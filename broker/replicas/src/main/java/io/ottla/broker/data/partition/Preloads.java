package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.storage.disk.Preload;

/** Runs the {@link Preload}s of a shard's logs on the threads of their log directories. Owned by the shard. */
final class Preloads {
    private final Shard shard;
    private final DiskWork threads;
    private boolean isStopped;

    Preloads(Shard shard, DiskWork threads) {
        this.shard = shard;
        this.threads = threads;
    }

    void run(Preload preload) {
        submit(preload, () -> {});
    }

    /** The shard gets {@code loaded} after the preload, unless the broker stops. */
    void run(Preload preload, ShardMessage loaded) {
        submit(preload, () -> shard.sendEvenIfFull(loaded));
    }

    private void submit(Preload preload, Runnable then) {
        if (!isStopped) {
            threads.forFolder(preload.folder().getParent()).submit(preload, outcome -> then.run());
        }
    }

    /** Called before the threads end. */
    void stop() {
        isStopped = true;
    }
}
