package io.ottla.broker.shard;

/** Adds up the time between the turns of a shard. The shard's owner stops and starts it; any thread may read it. */
final class IdleClock {
    private volatile State state = new State(0, System.nanoTime(), true);

    private record State(long beforeNs, long sinceNs, boolean runs) {
        long idleNs(long nowNs) {
            return runs ? beforeNs + nowNs - sinceNs : beforeNs;
        }
    }

    void setRunning(boolean runs) {
        long nowNs = System.nanoTime();
        state = new State(state.idleNs(nowNs), nowNs, runs);
    }

    long idleNs() {
        return state.idleNs(System.nanoTime());
    }
}
