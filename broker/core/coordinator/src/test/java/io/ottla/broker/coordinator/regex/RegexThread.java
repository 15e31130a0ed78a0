package io.ottla.broker.coordinator.regex;

import java.util.ArrayDeque;
import java.util.Queue;

/** For tests: a {@link RegexQueue} whose thread works only when the test says so. */
public final class RegexThread {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    public final RegexQueue queue = new RegexQueue(tasks::add);

    /** Runs one task. Returns false if there is none. */
    public boolean work() {
        Runnable task = tasks.poll();
        if (task != null) {
            task.run();
        }
        return task != null;
    }

    public void finish() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}
