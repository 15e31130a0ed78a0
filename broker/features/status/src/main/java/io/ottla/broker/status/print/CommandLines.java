package io.ottla.broker.status.print;

import io.ottla.broker.status.Finding;
import io.ottla.broker.text.ShellWord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the commands of findings for a shell. Each argument stays one word, whatever a client has named its group.
 *
 * @param connection the options by which the user has reached the cluster
 */
public record CommandLines(List<String> connection) {
    /** Returns empty for no arguments, and if one holds a NUL, which no program can be given. */
    public Optional<String> of(List<String> arguments) {
        if (arguments.isEmpty() || arguments.stream().anyMatch(word -> word.indexOf('\0') >= 0)) {
            return Optional.empty();
        }
        return Optional.of(arguments.stream()
                .flatMap(word -> word.equals(Finding.CONNECTION) ? connection.stream() : Stream.of(word))
                .map(ShellWord::of)
                .collect(Collectors.joining(" ", "ottla ", "")));
    }
}
