package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.DiskWork;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A pool of threads for each data folder, and one for other work. Idle threads end. Safe from any thread. */
final class FolderPools implements DiskWork {
    private static final Path NO_FOLDER = Path.of("");
    private static final long THREAD_IDLE_S = 5;

    private final int threadsOfEach;
    private final ThreadFactory factory;
    private final Map<Path, ExecutorService> pools = new ConcurrentHashMap<>();

    FolderPools(int threadsOfEach, ThreadFactory factory) {
        this.threadsOfEach = threadsOfEach;
        this.factory = factory;
    }

    @Override
    public void submit(Runnable task, Consumer<Optional<Throwable>> done) {
        forFolder(NO_FOLDER).submit(task, done);
    }

    @Override
    public DiskWork forFolder(Path dir) {
        ExecutorService pool = pools.computeIfAbsent(dir, any -> newPool());
        return (task, done) -> pool.execute(() -> DiskWork.run(task, done));
    }

    private ExecutorService newPool() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threadsOfEach, threadsOfEach, THREAD_IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    Collection<ExecutorService> all() {
        return pools.values();
    }
}
