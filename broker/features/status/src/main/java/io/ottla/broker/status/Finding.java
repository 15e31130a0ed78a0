package io.ottla.broker.status;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A problem, its cause and its remedy. The texts hold names as the cluster has them, control codes included.
 *
 * @param sentence the problem, as a heading without a full stop
 * @param command the arguments of {@code ottla} for the last step of the remedy; empty if no command helps
 * @param topics all that it is about, while the subject names only the first
 * @param owner that of the team whose problem it is
 */
public record Finding(
        Kind kind,
        Subject subject,
        String sentence,
        String cause,
        String remedy,
        List<String> command,
        List<String> topics,
        Optional<String> owner) {
    /** The word of a command that stands for the address and the login. Some tools need them before a subcommand. */
    public static final String CONNECTION = "<connection>";

    /** Begins a finding, which {@link #because} and {@link #remedy(String, String...)} complete. */
    public static Finding of(Kind kind, Subject subject, String sentence) {
        return new Finding(
                kind,
                subject,
                sentence,
                "",
                "",
                List.of(),
                Stream.ofNullable(subject.topic()).toList(),
                Optional.empty());
    }

    public Finding saying(String text) {
        return new Finding(kind, subject, text, cause, remedy, command, topics, owner);
    }

    public Finding because(String text) {
        return new Finding(kind, subject, sentence, text, remedy, command, topics, owner);
    }

    public Finding remedy(String text, String... arguments) {
        return new Finding(kind, subject, sentence, cause, text, List.of(arguments), topics, owner);
    }

    public Finding concerning(List<String> allTopics) {
        return new Finding(kind, subject, sentence, cause, remedy, command, allTopics, owner);
    }

    public Finding withOwnerAmong(Owners owners) {
        return new Finding(kind, subject, sentence, cause, remedy, command, topics, owners.of(this));
    }
}
