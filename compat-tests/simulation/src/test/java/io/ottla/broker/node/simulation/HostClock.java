package io.ottla.broker.node.simulation;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The error of a host's clock. It outlasts the host's processes, and leaves their steady clocks alone. */
final class HostClock {
    static final long YEAR_MS = Duration.ofDays(365).toMillis();

    /** Virtual time begins less than 17 minutes after the epoch. */
    static final long BEHIND_MS = Duration.ofMinutes(15).toMillis();

    /** The milliseconds that a drifting clock gains in each millisecond. */
    private static final long DRIFT = 10_000_000;

    private final SimulatedNetwork network;
    private long errorMs;
    private long drift;
    private long sinceMs;
    private boolean wasEverWrong;
    private long furthestSetAheadMs;

    HostClock(SimulatedNetwork network) {
        this.network = network;
    }

    /** Returns a fault that always strikes the same host, so that most of the clocks stay right. */
    static Runnable fault(SimulatedCluster cluster) {
        SimulatedHost host = cluster.anyOf(cluster.hosts());
        List<Consumer<HostClock>> changes = List.of(
                clock -> clock.setOffBy(YEAR_MS),
                clock -> clock.setOffBy(-BEHIND_MS),
                clock -> clock.setOffBy(0),
                HostClock::beginToDrift);
        return () -> {
            cluster.anyOf(changes).accept(host.clock);
            cluster.log().trace("node " + host.id + " gets a clock that is " + host.clock);
        };
    }

    long errorMs() {
        return errorMs + drift * (network.nowMs() - sinceMs);
    }

    /** Makes the clock run ahead of the real time, or behind it if {@code ms} is negative. */
    void setOffBy(long ms) {
        errorMs = ms;
        wasEverWrong |= ms != 0;
        drift = 0;
    }

    void beginToDrift() {
        errorMs = errorMs();
        sinceMs = network.nowMs();
        drift = DRIFT;
        wasEverWrong = true;
    }

    boolean wasEverWrong() {
        return wasEverWrong;
    }

    /** Notes one of the small corrections of {@link SimulatedProcess#setClockBack}, which nodes accept. */
    void noteSetAhead(long ms) {
        furthestSetAheadMs = Math.max(furthestSetAheadMs, ms);
    }

    long furthestSetAheadMs() {
        return furthestSetAheadMs;
    }

    @Override
    public String toString() {
        return "off by " + errorMs() + " ms" + (drift == 0 ? "" : ", and drifts");
    }
}
