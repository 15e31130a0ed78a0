package io.ottla.bench.compare;

import io.ottla.bench.limit.Limits;

/**
 * The system calls that any broker needs for one unit of a measure, such as a megabyte.
 *
 * @param appendedMb megabytes that are received and written to a log
 * @param sentMb megabytes that are sent from a log
 * @param roundTrips small requests that are read and answered. Those that arrive together count as one
 */
record Work(double appendedMb, double sentMb, double roundTrips) {
    static Work ofMegabyte(int appends, int sends) {
        return new Work(appends, sends, 0);
    }

    static Work ofRequest(int inFlight) {
        return new Work(0, 0, 1.0 / inFlight);
    }

    /** The lowest possible value of a measure of CPU time. */
    double limit(Measure measure, Limits limits) {
        double ms = appendedMb * limits.appendMsPerMb()
                + sentMb * limits.sendMsPerMb()
                + roundTrips * limits.requestUs() / 1e3;
        return measure == Measure.CPU_US_PER_REQUEST ? ms * 1e3 : ms;
    }
}
