package io.ottla.broker.node.machine;

import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A pool whose threads exist only while there is work. */
final class ThreadPool implements Pool {
    private static final long IDLE_S = 60;

    /** Enough for an interrupted task to close its files. */
    private static final long END_PATIENCE_MS = 200;

    /** The checks of schemas recurse deeply. Only the used pages take memory. */
    private static final long STACK_BYTES = 16 << 20;

    private final ThreadPoolExecutor executor;
    private final Waiting waiting;

    ThreadPool(String name, Waiting waiting) {
        this.waiting = waiting;
        executor = new ThreadPoolExecutor(
                1,
                1,
                IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform()
                        .name("ottla-" + name + "-", 0)
                        .daemon()
                        .stackSize(STACK_BYTES)
                        .factory(),
                new ThreadPoolExecutor.DiscardPolicy());
        executor.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Consumer<Waiting> task) {
        executor.execute(() -> task.accept(waiting));
    }

    @Override
    public void resize(int threads) {
        // The core size may never exceed the maximum.
        executor.setMaximumPoolSize(Integer.MAX_VALUE);
        executor.setCorePoolSize(threads);
        executor.setMaximumPoolSize(threads);
    }

    @Override
    public void end() throws InterruptedException {
        executor.shutdownNow();
        executor.awaitTermination(END_PATIENCE_MS, TimeUnit.MILLISECONDS);
    }
}
