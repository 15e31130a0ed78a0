package io.ottla.broker.cli.backup.job;

/** Shows the progress of a job in one place, such as a bar on a terminal. */
public interface Gauge {
    /** @param total in the unit of {@code done}; 0 if the total is unknown */
    record Reading(long done, long total, String text) {}

    void show(Reading reading);
}
