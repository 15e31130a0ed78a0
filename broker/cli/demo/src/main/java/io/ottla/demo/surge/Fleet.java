package io.ottla.demo.surge;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Simulates drivers, who each report a position every ten seconds. Rides are scarce in one area after the other. */
public final class Fleet {
    public static final long MINUTE_MS = 60_000;

    private static final int DRIVERS = 50;
    private static final long REPORT_INTERVAL_MS = 10_000;
    private static final int STEP_MAX_M = 200;
    private static final int RUSH_MINUTES = 2;
    private static final double OCCUPIED_SHARE_IN_RUSH = 0.9;
    private static final double OCCUPIED_SHARE_USUALLY = 0.45;

    /** A position with the time at which the driver has sent it. */
    public record Report(String driver, long timeMs, Position position) {}

    private final Random random;
    private final List<Position> drivers = new ArrayList<>();
    private int minutes;

    public Fleet(long seed) {
        random = new Random(seed);
        for (int i = 0; i < DRIVERS; i++) {
            drivers.add(
                    new Position(random.nextInt(Position.CITY_WIDTH_M), random.nextInt(Position.CITY_WIDTH_M), false));
        }
    }

    /** Drives for the minute that begins at {@code minuteMs}, and returns the reports of that minute. */
    public List<Report> drive(long minuteMs) {
        String rushArea = Position.AREAS.get(minutes++ / RUSH_MINUTES % Position.AREAS.size());
        List<Report> reports = new ArrayList<>();
        for (long timeMs = minuteMs; timeMs < minuteMs + MINUTE_MS; timeMs += REPORT_INTERVAL_MS) {
            for (int i = 0; i < DRIVERS; i++) {
                drivers.set(i, next(drivers.get(i), rushArea));
                reports.add(new Report("driver-" + i, timeMs, drivers.get(i)));
            }
        }
        return reports;
    }

    private Position next(Position last, String rushArea) {
        double occupiedShare = last.area().equals(rushArea) ? OCCUPIED_SHARE_IN_RUSH : OCCUPIED_SHARE_USUALLY;
        return new Position(step(last.eastM()), step(last.northM()), random.nextDouble() < occupiedShare);
    }

    private int step(int fromM) {
        return Math.clamp(fromM + random.nextLong(-STEP_MAX_M, STEP_MAX_M + 1), 0, Position.CITY_WIDTH_M - 1);
    }
}
