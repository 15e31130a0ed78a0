package io.ottla.broker.net.share;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs short tasks one after the other, without a thread of its own and without a lock. A caller that finds no task
 * running runs its own, and those that arrive meanwhile. All other callers return at once.
 */
final class OneAtATime {
    private static final Logger LOG = LoggerFactory.getLogger(OneAtATime.class);

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    void run(Runnable task) {
        tasks.add(task);
        if (unfinished.getAndIncrement() > 0) {
            return;
        }
        do {
            try {
                tasks.remove().run();
            } catch (RuntimeException | Error e) {
                // The later tasks would never run.
                LOG.error("A request that has waited for its turn could not begin", e);
            }
        } while (unfinished.decrementAndGet() > 0);
    }
}
