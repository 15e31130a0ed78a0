package io.ottla.broker.node.simulation;

import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Tasks in the order of their virtual times. Those with the same time keep the order in which they were added. */
final class TaskQueue extends Owner implements Executor {
    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private final LongSupplier clockMs;
    private long added;

    private record Task(long atMs, long order, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            return atMs != other.atMs ? Long.compare(atMs, other.atMs) : Long.compare(order, other.order);
        }
    }

    TaskQueue(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    @Override
    public void execute(Runnable task) {
        after(0, task);
    }

    void after(long delayMs, Runnable task) {
        tasks.add(new Task(clockMs.getAsLong() + delayMs, added++, task));
    }

    void clear() {
        tasks.clear();
    }

    @Override
    long workAtMs() {
        return tasks.isEmpty() ? NEVER : tasks.peek().atMs();
    }

    @Override
    void work() {
        tasks.remove().action().run();
    }
}
