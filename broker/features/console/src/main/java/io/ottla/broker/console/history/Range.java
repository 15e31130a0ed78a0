package io.ottla.broker.console.history;

/** The time that a graph covers. A tick is the interval between two samples, which is 30 seconds. */
enum Range {
    HOUR(120, 1),
    DAY(288, 10);

    final int points;
    final int ticksOfPoint;

    Range(int points, int ticksOfPoint) {
        this.points = points;
        this.ticksOfPoint = ticksOfPoint;
    }

    /** The number of the point that a tick belongs to. A point ends with a tick that {@code ticksOfPoint} divides. */
    long pointOf(long tick) {
        return Math.ceilDiv(tick, ticksOfPoint);
    }

    int ticks() {
        return points * ticksOfPoint;
    }
}
