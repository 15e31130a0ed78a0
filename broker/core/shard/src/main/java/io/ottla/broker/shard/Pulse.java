package io.ottla.broker.shard;

import io.ottla.controller.Pauses;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Tells idle shards that their process runs, so that they do not take a long sleep for a {@linkplain Pauses pause}. One
 * thread wakes up for that, instead of one for each shard. It takes no turns, so no disk can hold it up.
 */
final class Pulse {
    private final List<ShardThread> shards;
    private final Thread thread;

    Pulse(String name, List<ShardThread> shards) {
        this.shards = shards;
        this.thread = new Thread(this::run, "ottla-" + name + "-pulse");
    }

    /** Called before the shards start. */
    void start() {
        shards.forEach(ShardThread::relyOnPulse);
        thread.start();
    }

    private void run() {
        while (!thread.isInterrupted()) {
            shards.forEach(ShardThread::pulse);
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(Pauses.SLEEP_MAX_MS));
        }
    }

    void stop() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
