package io.ottla.broker.console.history;

import io.ottla.broker.metrics.traffic.TrafficAmount;
import java.util.function.ToDoubleFunction;

/** The history of one user's or one client's traffic. */
final class TrafficSeries {
    final Series receivedBytesPerS;
    final Series sentBytesPerS;
    final Series requestsPerS;
    final Series throttledMsPerS;

    TrafficSeries(long firstTick) {
        receivedBytesPerS = new Series(firstTick);
        sentBytesPerS = new Series(firstTick);
        requestsPerS = new Series(firstTick);
        throttledMsPerS = new Series(firstTick);
    }

    void put(long tick, TrafficAmount rates) {
        receivedBytesPerS.put(tick, rates.receivedBytes());
        sentBytesPerS.put(tick, rates.sentBytes());
        requestsPerS.put(tick, rates.requests());
        throttledMsPerS.put(tick, rates.throttledMs());
    }

    /** Reads the same figure from each of the four series. */
    TrafficAmount read(ToDoubleFunction<Series> figure) {
        return new TrafficAmount(
                figure.applyAsDouble(receivedBytesPerS),
                figure.applyAsDouble(sentBytesPerS),
                figure.applyAsDouble(requestsPerS),
                figure.applyAsDouble(throttledMsPerS));
    }
}
