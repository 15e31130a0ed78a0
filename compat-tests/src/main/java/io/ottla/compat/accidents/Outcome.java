package io.ottla.compat.accidents;

import java.time.Duration;
import java.util.Optional;

/**
 * The end of an accident, as clients see it.
 *
 * @param pause the time until clients could go on; empty if they gave up
 * @param missing the number of acknowledged records that a consumer did not get afterwards
 */
public record Outcome(Optional<Duration> pause, int missing) {}
