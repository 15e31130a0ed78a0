package io.ottla.broker.node.simulation;

import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A pool whose tasks block in virtual time. */
final class SimulatedPool implements Pool {
    private final Supplier<MainThread> newThread;
    private final Queue<Consumer<Waiting>> tasks = new ArrayDeque<>();
    private final Queue<MainThread> idle = new ArrayDeque<>();
    private int size = 1;
    private int running;
    private boolean hasEnded;

    SimulatedPool(Supplier<MainThread> newThread) {
        this.newThread = newThread;
    }

    @Override
    public void execute(Consumer<Waiting> task) {
        tasks.add(task);
        if (running < size && !hasEnded) {
            running++;
            MainThread thread = idle.isEmpty() ? newThread.get() : idle.remove();
            thread.begin(() -> work(thread));
        }
    }

    private void work(MainThread thread) {
        while (!tasks.isEmpty() && !hasEnded) {
            tasks.remove().accept(thread);
        }
        running--;
        idle.add(thread);
    }

    @Override
    public void resize(int threads) {
        size = threads;
    }

    @Override
    public void end() {
        hasEnded = true;
    }
}
