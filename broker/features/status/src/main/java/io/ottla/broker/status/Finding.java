package io.ottla.broker.status;

import java.util.List;

/**
 * A problem, its cause and its remedy. The texts hold names as the cluster has them, control codes included.
 *
 * @param sentence the problem, as a heading without a full stop
 * @param command the arguments of {@code ottla} for the last step of the remedy; empty if no command helps
 */
public record Finding(Kind kind, Subject subject, String sentence, String cause, String remedy, List<String> command) {
    /** The word of a command that stands for the address and the login. Some tools need them before a subcommand. */
    public static final String CONNECTION = "<connection>";

    /** Begins a finding, which {@link #because} and {@link #remedy(String, String...)} complete. */
    public static Finding of(Kind kind, Subject subject, String sentence) {
        return new Finding(kind, subject, sentence, "", "", List.of());
    }

    public Finding saying(String text) {
        return new Finding(kind, subject, text, cause, remedy, command);
    }

    public Finding because(String text) {
        return new Finding(kind, subject, sentence, text, remedy, command);
    }

    public Finding remedy(String text, String... arguments) {
        return new Finding(kind, subject, sentence, cause, text, List.of(arguments));
    }
}
