package io.ottla.demo.surge;

import java.util.Locale;

/**
 * The counts of one area in one minute. A record has them as text, such as {@code 80,60}.
 *
 * @param positions the positions that drivers have sent
 * @param occupied the positions of drivers with a passenger
 */
record Demand(int positions, int occupied) {
    static final Demand NONE = new Demand(0, 0);

    static Demand parse(String text) {
        String[] fields = text.split(",", -1);
        return new Demand(Integer.parseInt(fields[0]), Integer.parseInt(fields[1]));
    }

    String text() {
        return positions + "," + occupied;
    }

    Demand plus(Position position) {
        return new Demand(positions + 1, occupied + (position.isOccupied() ? 1 : 0));
    }

    /** The factor of the usual fare. It is 1.0 while at least half of the drivers are free, and 3.0 if none is free. */
    String surge() {
        double occupiedShare = (double) occupied / positions;
        return String.format(Locale.ROOT, "%.1f", Math.max(1, 4 * occupiedShare - 1));
    }
}
