package io.ottla.broker.data.follow;

import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;

/**
 * The network and the clock of a simulated cluster. Each message takes a random time, may be lost, and does not pass
 * where the network is cut. Each broker and each client has a number as its address. The controller's address is
 * {@link #CONTROLLER}. For use by one thread.
 */
final class SimulatedNetwork {
    static final int CONTROLLER = 0;

    private static final int DELAY_MAX_MS = 4;
    private static final int LONG_DELAY_MAX_MS = 200;

    private final Random random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Set<Link> cuts = new HashSet<>();
    private long nowMs = 1_000_000;
    private long order;
    private boolean faulty = true;

    private record Link(int from, int to) {}

    private record Event(long atMs, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(atMs, other.atMs);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    SimulatedNetwork(Random random) {
        this.random = random;
    }

    long nowMs() {
        return nowMs;
    }

    /** Runs {@code action} after a delay. */
    void later(long delayMs, Runnable action) {
        events.add(new Event(nowMs + delayMs, order++, action));
    }

    /** Sends a message. It may never arrive. */
    void send(int from, int to, Runnable delivery) {
        if (faulty && random.nextInt(50) == 0) {
            return;
        }
        int longestMs = faulty && random.nextInt(20) == 0 ? LONG_DELAY_MAX_MS : DELAY_MAX_MS;
        later(random.nextInt(longestMs), () -> {
            if (isOpen(from, to)) {
                delivery.run();
            }
        });
    }

    /** True if messages pass from one address to another. */
    boolean isOpen(int from, int to) {
        return !cuts.contains(new Link(from, to));
    }

    /** Lets no message pass from one address to another, in this direction. */
    void cut(int from, int to) {
        cuts.add(new Link(from, to));
    }

    /** Cuts one side off from the other. */
    void separate(List<Integer> side, List<Integer> otherSide) {
        for (int one : side) {
            for (int other : otherSide) {
                cut(one, other);
                cut(other, one);
            }
        }
    }

    void mend() {
        cuts.clear();
    }

    /** Ends all faults. */
    void heal() {
        faulty = false;
        mend();
    }

    /** Advances the clock, and runs what is due. */
    void advance(long ms) {
        long endMs = nowMs + ms;
        while (!events.isEmpty() && events.peek().atMs() <= endMs) {
            Event next = events.remove();
            nowMs = Math.max(nowMs, next.atMs());
            next.action().run();
        }
        nowMs = endMs;
    }
}
