package io.ottla.broker.data.partition;

/**
 * The reason for which a log in a working log directory cannot be opened or created.
 *
 * @param isRetried true if the broker only lacks disk space or open files, and tries again by itself
 */
public record OpeningFailure(String reason, boolean isRetried) {
    public static OpeningFailure lasting(String reason) {
        return new OpeningFailure(reason, false);
    }

    public static OpeningFailure passing(String reason) {
        return new OpeningFailure(reason, true);
    }
}
