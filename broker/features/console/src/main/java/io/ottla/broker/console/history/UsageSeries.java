package io.ottla.broker.console.history;

/** The history of a topic, or of all topics together. */
final class UsageSeries implements Shelf.Item {
    final Series recordsPerS;
    final Series bytesPerS;
    final Series sizeBytes;
    private long activeTick = Long.MIN_VALUE;

    UsageSeries(long firstTick) {
        recordsPerS = new Series(firstTick);
        bytesPerS = new Series(firstTick);
        sizeBytes = new Series(firstTick);
    }

    void put(long tick, Sample.Values values) {
        recordsPerS.put(tick, values.recordsPerS());
        bytesPerS.put(tick, values.bytesPerS());
        sizeBytes.put(tick, values.sizeBytes());
        activeTick = values.recordsPerS() > 0 ? tick : activeTick;
    }

    @Override
    public long activeTick() {
        return activeTick;
    }

    @Override
    public int places() {
        return 1;
    }
}
