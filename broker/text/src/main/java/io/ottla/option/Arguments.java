package io.ottla.option;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The parsed arguments of a command, or of one of its steps. An option of another step counts as not given. */
public record Arguments(ParseResult parsed) {

    /** The name of the step, such as "create" in {@code ottla topics create}; without steps, that of the command. */
    public String step() {
        return parsed.commandSpec().name();
    }

    /** True if the option is given, unless it is a flag that is turned off, as in {@code --force=false}. */
    public boolean has(Option<?> option) {
        return matched(option)
                .filter(given -> !Boolean.FALSE.equals(given.getValue()))
                .isPresent();
    }

    public <T> Optional<T> value(Option<T> option) {
        return matched(option).map(ArgSpec::<T>getValue);
    }

    public <T> T valueOr(Option<T> option, T otherwise) {
        return value(option).orElse(otherwise);
    }

    /** Returns the value of an option that is required, or known to be given. */
    public <T> T get(Option<T> option) {
        return value(option).orElseThrow();
    }

    public <T> List<T> all(Option<List<T>> option) {
        return valueOr(option, List.of());
    }

    /** Returns the arguments of {@link Option#words}. */
    public List<String> words() {
        return parsed.matchedPositionalValue(0, List.of());
    }

    /** Returns the option's values as the user has typed them. */
    public List<String> typed(Option<?> option) {
        return matched(option).map(ArgSpec::originalStringValues).orElse(List.of());
    }

    /** Returns the names in a list. An empty variable in a script is refused, since no name often stands for all. */
    public List<String> names(Option<List<String>> option) {
        List<String> names = all(option).stream().map(String::strip).toList();
        require(!has(option) || (!names.isEmpty() && !names.contains("")), option + " needs a name");
        return names;
    }

    /** Throws a {@link #wrongUse} unless the condition is met. */
    public void require(boolean isMet, String mistake) {
        if (!isMet) {
            throw wrongUse(mistake);
        }
    }

    /** Returns the exception that ends the command with this message, a pointer to its help, and the exit code 2. */
    public RuntimeException wrongUse(String mistake) {
        return new ParameterException(parsed.commandSpec().commandLine(), mistake);
    }

    private Optional<ArgSpec> matched(Option<?> option) {
        return option.names().isEmpty()
                ? parsed.matchedPositionals().stream()
                        .filter(given -> given.paramLabel().equals(option.toString()))
                        .findFirst()
                        .map(ArgSpec.class::cast)
                : Optional.ofNullable(parsed.matchedOption(option.toString()));
    }
}
