package io.ottla.broker.metrics.traffic;

/**
 * The traffic of some clients: either a sum, or a rate for each second.
 *
 * @param receivedBytes the requests that the broker has received
 * @param sentBytes the responses, with their records
 * @param throttledMs the time for which quotas have paused connections
 */
public record TrafficAmount(double receivedBytes, double sentBytes, double requests, double throttledMs) {
    public static final TrafficAmount NONE = new TrafficAmount(0, 0, 0, 0);

    public TrafficAmount plus(TrafficAmount other) {
        return new TrafficAmount(
                receivedBytes + other.receivedBytes,
                sentBytes + other.sentBytes,
                requests + other.requests,
                throttledMs + other.throttledMs);
    }

    public TrafficAmount times(double factor) {
        return new TrafficAmount(receivedBytes * factor, sentBytes * factor, requests * factor, throttledMs * factor);
    }

    /**
     * The largest share that this amount has of {@code whole} in any of the four measures, from 0 to 1. For example, a
     * client with 1 % of the bytes and 60 % of the requests has the share 0.6.
     */
    public double shareOf(TrafficAmount whole) {
        return Math.max(
                Math.max(ratio(receivedBytes, whole.receivedBytes), ratio(sentBytes, whole.sentBytes)),
                Math.max(ratio(requests, whole.requests), ratio(throttledMs, whole.throttledMs)));
    }

    private static double ratio(double part, double whole) {
        return whole > 0 ? part / whole : 0;
    }
}
