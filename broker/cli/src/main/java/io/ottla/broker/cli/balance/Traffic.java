package io.ottla.broker.cli.balance;

import io.ottla.storage.TopicPartition;
import java.util.Map;

/**
 * The outcome of a measurement.
 *
 * @param bytesPerSecond the steady traffic of each partition; empty unless it is {@link Kind#MEASURED}
 * @param hasTakenTime true if the cluster may have changed meanwhile
 */
public record Traffic(Kind kind, Map<TopicPartition, Long> bytesPerSecond, boolean hasTakenTime) {
    /** For a command that has not begun to measure. */
    static final Traffic UNKNOWN = new Traffic(Kind.UNKNOWN, Map.of(), /* hasTakenTime= */ false);

    /** How much a plan knows of the traffic. */
    public enum Kind {
        MEASURED("measured"),
        /** Too small, or too short-lived, to count. */
        QUIET("quiet"),
        UNKNOWN("unknown");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }

    /** A measurement whose rates do not count. */
    static Traffic withoutRates(Kind kind) {
        return new Traffic(kind, Map.of(), /* hasTakenTime= */ true);
    }
}
