package io.ottla.controller.balance;

/**
 * Tells which differences in the brokers' traffic matter. A broker's traffic is that of the partitions that it leads.
 * All numbers are bytes per second.
 *
 * @param mean the traffic that each open broker has if all are even
 */
public record TrafficLevels(long mean) {
    /** Below this mean, no broker is strained, however the traffic is spread. */
    public static final long MEAN_MIN = 50_000;

    public static TrafficLevels of(Layout layout) {
        return of(layout.bytesPerSecond(), layout);
    }

    /** The levels for this total traffic on the layout's brokers. */
    public static TrafficLevels of(long bytesPerSecond, Layout layout) {
        long open = layout.brokers().stream().filter(Layout.Broker::isOpen).count();
        return new TrafficLevels(bytesPerSecond / Math.max(1, open));
    }

    /** True if the traffic is too small to count. */
    public boolean isQuiet() {
        return mean < MEAN_MIN;
    }

    /** A broker above this level needs relief. Of three brokers, that is one with over 40 % of the traffic. */
    public long high() {
        return mean + mean / 5;
    }

    /** Relief ends well below {@link #high}, so that the noise of the next measurement calls for no new moves. */
    long goal() {
        return mean + mean / 10;
    }

    /** A plan that relieves no broker by this much is not worth its moves. */
    long gainMin() {
        return mean / 10;
    }

    /**
     * Tells if passing some traffic from one broker to another narrows their gap enough. The busier of the two must end
     * up below the giver's present level by a tenth of the passed traffic, so equal partitions never change places.
     */
    boolean isWorthPassing(long passed, long gap) {
        return passed > 0 && !isNegligible(gap) && gap - passed > passed / 10;
    }

    boolean isNegligible(long traffic) {
        return traffic < mean / 50;
    }
}
