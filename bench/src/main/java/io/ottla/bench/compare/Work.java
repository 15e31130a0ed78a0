package io.ottla.bench.compare;

import io.ottla.bench.limit.Limits;

/** The system calls that any broker needs for one unit of a measure, such as a megabyte. */
@FunctionalInterface
interface Work {
    /** The lowest possible CPU time, in the unit of the measure. */
    double limit(Limits limits);

    /** For ms/MB: a megabyte is received and written to a log {@code appends} times, and sent {@code sends} times. */
    static Work ofMegabyte(int appends, int sends) {
        return limits -> appends * limits.appendMsPerMb() + sends * limits.sendMsPerMb();
    }

    /** For µs/request: small requests that arrive together are read and answered together. */
    static Work ofRequest(int inFlight) {
        return limits -> limits.requestUs() / inFlight;
    }

    /** For µs/record: a record of the production case, at one of {@link Limits#RECORD_RATES}. */
    static Work ofRecord(int recordsPerSecond) {
        return limits -> limits.recordUsByRate().get(recordsPerSecond);
    }
}
