package io.ottla.broker.net;

/** The memory for requests to a broker of the {@code SimulatedCluster}. The real {@link Backpressure} hands it out. */
public final class SimulatedMemory {
    private final Backpressure memory;

    public SimulatedMemory(long totalBytes) {
        memory = new Backpressure(new InFlightLimits(1, totalBytes, totalBytes, totalBytes, 1), () -> false);
    }

    /**
     * Takes memory for a request; returns false when there is too little. The request must have at most 1 MiB. Of a
     * larger request, only the first MiB would be counted.
     */
    public boolean take(int requestBytes) {
        return memory.takeBeginning(requestBytes, 0);
    }

    public void giveBack(int requestBytes) {
        memory.giveBack(requestBytes);
    }
}
