package io.ottla.broker.data.follow.lane;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.peer.FetchMemory;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.WatchedPort;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A loop in virtual time. A task runs at once, unless another one is running. */
public final class ManualLoop implements PeerLoop {
    final RefusedResponses refusals =
            new RefusedResponses(() -> 0, new MetricsRegistry().counter(MetricName.of("refused_total")));

    private record Timer(long dueMs, Runnable task) {}

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueMs));
    private long nowMs;
    boolean leadersCanBeHurried = true;

    /** Lanes on this loop, for a broker whose answers count as large from 1,000 bytes on. */
    public Lanes lanes(int shards, Supplier<PeerCalls> peers, LongSupplier brokerEpoch) {
        FetchMemory memory = new FetchMemory(128 << 20, this);
        return new Lanes(
                LaneLimits.of(1, shards, 2_000),
                IdleWait.of(30_000, 30_000, leader -> leadersCanBeHurried),
                new Lanes.Resources(index -> this, memory.fresh()),
                new Lanes.Resources(index -> this, memory.catchUp()),
                loop -> new LeaderCalls(
                        peers.get(),
                        id -> Optional.of(new PeerAddress("leader", 1)),
                        1,
                        brokerEpoch,
                        30_000,
                        refusals));
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (tasks.size() == 1) {
            while (!tasks.isEmpty()) {
                tasks.element().run();
                tasks.remove();
            }
        }
    }

    void advance(long ms) {
        nowMs += ms;
        while (!timers.isEmpty() && timers.element().dueMs() <= nowMs) {
            execute(timers.remove().task());
        }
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
    public PeerCalls open(PeerSettings settings, RandomGenerator random) {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchedPort watch(PeerAddress node, Consumer<WatchedPort.State> onChange) {
        throw new UnsupportedOperationException();
    }
}
