package io.ottla.broker.cli.move;

import java.util.Optional;

/**
 * An obstacle or a note.
 *
 * @param subject such as {@code broker 2}
 * @param step the step that removes an obstacle; empty for a note
 */
public record Finding(String subject, String text, Optional<String> step) {
    static final String CLUSTER = "the cluster";
    static final String FILE = "the file";

    static Finding obstacle(String subject, String problem, String step) {
        return new Finding(subject, problem, Optional.of(step));
    }

    static Finding note(String subject, String text) {
        return new Finding(subject, text, Optional.empty());
    }
}
