package io.ottla.bench.compare;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The options of a run that change how its cases measure.
 *
 * @param warmUp replaces a case's own warm-up
 * @param measured replaces a case's own time for a measurement
 * @param megabytesPerSecond the load of the cases with a given rate
 * @param profiles the folder for {@link Profile}s
 * @param isRough whether the limits stay unknown, and free memory stays free
 * @param history the options of {@link HistoryCases}
 */
record Choices(
        Optional<Duration> warmUp,
        Optional<Duration> measured,
        double megabytesPerSecond,
        Optional<Path> profiles,
        boolean isRough,
        History history) {
    static final Choices USUAL =
            new Choices(Optional.empty(), Optional.empty(), 50, Optional.empty(), false, new History(3, false));

    /** @param gigabytes the size of each old topic */
    record History(double gigabytes, boolean limitsWrites) {}
}
