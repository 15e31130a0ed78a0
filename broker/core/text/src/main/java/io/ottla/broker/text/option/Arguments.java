package io.ottla.broker.text.option;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The parsed arguments of a command, or of one of its steps. An option of another step counts as not given.
 *
 * @param added options from elsewhere than the command line, such as from a profile. They count as given
 */
public record Arguments(ParseResult parsed, Optional<Arguments> added) {

    public Arguments(ParseResult parsed) {
        this(parsed, Optional.empty());
    }

    /** Returns these arguments, with the other options where the command line lacks them. */
    public Arguments plus(Arguments other) {
        return new Arguments(parsed, Optional.of(other));
    }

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

    /**
     * Returns the option's value, and refuses a value that does not match the regular expression.
     *
     * @param expected describes the valid values, such as "a whole number"
     */
    public Optional<String> matching(Option<String> option, String regex, String expected) {
        Optional<String> value = value(option);
        if (value.isPresent() && !value.get().matches(regex)) {
            throw new WrongUseException(option + " takes " + expected + ", and not '" + value.get() + "'");
        }
        return value;
    }

    /** Returns the option's value as a whole number from 0 on. */
    public OptionalLong count(Option<String> option) {
        return matching(option, "\\d{1,18}", "a whole number").stream()
                .mapToLong(Long::parseLong)
                .findAny();
    }

    /** Returns the arguments that {@link Usage#parseKnown} has left, in their order. */
    public List<String> unmatched() {
        List<String> unmatched = new ArrayList<>();
        for (Option<String> option : Usage.NAMES_OF_KAFKA) {
            typed(option).forEach(name -> unmatched.addAll(List.of(option.toString(), name)));
        }
        unmatched.addAll(parsed.unmatched());
        return unmatched;
    }

    /** Like {@link #unmatched}, but without the "--" that ends the options. */
    public List<String> operands() {
        List<String> operands = new ArrayList<>(unmatched());
        operands.remove("--");
        return operands;
    }

    /** Returns the long names of the options that the command's help lists. */
    public List<String> knownOptions() {
        return parsed.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .toList();
    }

    /** Fails if more than one of these options is given. */
    public void refuseTogether(Option<?>... options) {
        List<Option<?>> given = Stream.of(options).filter(this::has).toList();
        if (given.size() > 1) {
            throw new WrongUseException(given.get(0) + " does not go with " + given.get(1) + "; leave out one");
        }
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
                : Optional.<ArgSpec>ofNullable(parsed.matchedOption(option.toString()))
                        .or(() -> added.flatMap(other -> other.matched(option)));
    }
}
