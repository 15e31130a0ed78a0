package io.ottla.broker.peer;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A loop in virtual time, without connections. */
class TimerLoop implements PeerLoop {
    private record Timer(long dueMs, Runnable task) {}

    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueMs));
    private long nowMs;

    void advance(long ms) {
        long endMs = nowMs + ms;
        while (!timers.isEmpty() && timers.element().dueMs() <= endMs) {
            runNextTimer();
        }
        nowMs = endMs;
    }

    void runNextTimer() {
        nowMs = timers.element().dueMs();
        timers.remove().task().run();
    }

    int timerCount() {
        return timers.size();
    }

    @Override
    public void after(long delayMs, Runnable task) {
        timers.add(new Timer(nowMs + delayMs, task));
    }

    @Override
    public long steadyMs() {
        return nowMs;
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public PeerCalls open(PeerSettings settings, RandomGenerator random) {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchedPort watch(PeerAddress node, Consumer<WatchedPort.State> onChange) {
        throw new UnsupportedOperationException();
    }
}
