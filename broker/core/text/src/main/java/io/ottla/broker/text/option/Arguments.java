package io.ottla.broker.text.option;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** The parsed arguments of a command, or of one of its steps. An option of another step counts as not given. */
public final class Arguments {
    /** The key of the first positional argument. */
    static final String WORDS = "";

    private final String step;
    private final Map<String, Given> given;
    private final List<String> unmatched;
    private final Function<String, RuntimeException> mistakes;

    /** An option's values as the user has typed them, and the parsed value. */
    record Given(List<String> typed, Object value) {}

    /**
     * @param given by an option's long name, or by a positional argument's label
     * @param mistakes makes the exceptions of {@link #wrongUse}
     */
    Arguments(
            String step,
            Map<String, Given> given,
            List<String> unmatched,
            Function<String, RuntimeException> mistakes) {
        this.step = step;
        this.given = given;
        this.unmatched = unmatched;
        this.mistakes = mistakes;
    }

    /** Returns these arguments, with the other options where the command line lacks them, such as those of a profile. */
    public Arguments plus(Arguments other) {
        Map<String, Given> all = new HashMap<>(other.given);
        all.putAll(given);
        return new Arguments(step, all, unmatched, mistakes);
    }

    /** The name of the step, such as "create" in {@code ottla topics create}; without steps, that of the command. */
    public String step() {
        return step;
    }

    /** True if the option is given, unless it is a flag that is turned off, as in {@code --force=false}. */
    public boolean has(Option<?> option) {
        return matched(option)
                .filter(match -> !Boolean.FALSE.equals(match.value()))
                .isPresent();
    }

    public <T> Optional<T> value(Option<T> option) {
        return valueAt(option.toString());
    }

    @SuppressWarnings("unchecked") // A parser has made the value by the option with this name.
    private <T> Optional<T> valueAt(String key) {
        return Optional.ofNullable(given.get(key)).map(match -> (T) match.value());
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
        return this.<List<String>>valueAt(WORDS).orElse(List.of());
    }

    /** Returns the option's values as the user has typed them. */
    public List<String> typed(Option<?> option) {
        return matched(option).map(Given::typed).orElse(List.of());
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

    /** Returns the arguments that belong to no option, in their order. */
    public List<String> unmatched() {
        return unmatched;
    }

    /** Like {@link #unmatched}, but without the "--" that ends the options. */
    public List<String> operands() {
        List<String> operands = new ArrayList<>(unmatched());
        operands.remove("--");
        return operands;
    }

    /** Fails if more than one of these options is given. */
    public void refuseTogether(Option<?>... options) {
        List<Option<?>> present = Stream.of(options).filter(this::has).toList();
        if (present.size() > 1) {
            throw new WrongUseException(present.get(0) + " does not go with " + present.get(1) + "; leave out one");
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
        return mistakes.apply(mistake);
    }

    private Optional<Given> matched(Option<?> option) {
        return Optional.ofNullable(given.get(option.toString()));
    }
}
