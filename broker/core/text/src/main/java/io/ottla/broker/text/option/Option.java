package io.ottla.broker.text.option;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An option of a command, or a positional argument. For example, {@code Option.text("--topic", "NAME", "The
 * topics.").commaSeparated()} takes {@code --topic a,b} as a list of two texts.
 *
 * @param <T> the type of the parsed value
 * @param names the long name, and then any short one; empty for a positional argument
 * @param fallback the text that stands for a value which is left out
 */
public record Option<T>(
        List<String> names, String description, Value value, Optional<String> fallback, Set<Trait> traits) {

    /** @param reader empty if picocli converts the type itself */
    record Value(String label, Class<?> type, Optional<Function<String, ?>> reader) {}

    enum Trait {
        REQUIRED,
        REPEATED,
        COMMA_SEPARATED,
        SEVERAL_WORDS,
        LABEL_IS_SYNOPSIS,
        HIDDEN
    }

    public static Option<Boolean> flag(String name, String description) {
        return of(List.of(name), description, new Value("", boolean.class, Optional.empty()));
    }

    public static Option<String> text(String name, String label, String description) {
        return of(List.of(name), description, new Value(label, String.class, Optional.empty()));
    }

    public static Option<Path> path(String name, String label, String description) {
        return of(List.of(name), description, new Value(label, Path.class, Optional.empty()));
    }

    public static Option<Integer> integer(String name, String label, String description) {
        return of(List.of(name), description, new Value(label, Integer.class, Optional.empty()));
    }

    public static Option<Integer> integer(String name, String label, int min, int max, String description) {
        return of(name, label, text -> wholeNumber(text, min, max), description);
    }

    /** @param reader refuses a text by an {@link IllegalArgumentException}, whose message is for the user */
    public static <T> Option<T> of(String name, String label, Function<String, T> reader, String description) {
        return of(List.of(name), description, new Value(label, Object.class, Optional.of(reader)));
    }

    /** A positional argument. Its place is given by its order in the {@link Usage}. */
    public static <T> Option<T> argument(String label, Class<T> type, String description) {
        return of(List.of(), description, new Value(label, type, Optional.empty()));
    }

    /** Any number of positional arguments, which the command checks itself. The synopsis is such as {@code NAME...}. */
    public static Option<List<String>> words(String synopsis, String description) {
        return argument(synopsis, String.class, description).repeated().with(Trait.LABEL_IS_SYNOPSIS);
    }

    private static <T> Option<T> of(List<String> names, String description, Value value) {
        return new Option<>(names, description, value, Optional.empty(), EnumSet.noneOf(Trait.class));
    }

    private static int wholeNumber(String text, int min, int max) {
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) < min || Long.parseLong(text) > max) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number from " + min + " to " + max);
        }
        return Integer.parseInt(text);
    }

    public Option<T> required() {
        return with(Trait.REQUIRED);
    }

    public Option<T> hidden() {
        return with(Trait.HIDDEN);
    }

    /** The option may be given many times. */
    public Option<List<T>> repeated() {
        return with(Trait.REPEATED);
    }

    /** Like {@link #repeated}, and each value may be a list such as {@code a,b}. */
    public Option<List<T>> commaSeparated() {
        return repeated().with(Trait.COMMA_SEPARATED);
    }

    /** Like {@link #repeated}, and the option takes all words up to the next option, as from a shell's wildcard. */
    public Option<List<T>> severalWords() {
        return repeated().with(Trait.SEVERAL_WORDS);
    }

    public Option<T> orShort(String letter) {
        return new Option<>(
                Stream.concat(names.stream(), Stream.of(letter)).toList(), description, value, fallback, traits);
    }

    /** The option may be given without a value, and then has this one. */
    public Option<T> alone(Object usualValue) {
        return new Option<>(names, description, value, Optional.of(usualValue.toString()), traits);
    }

    /** The same option, with the description that it has in another command. */
    public Option<T> describedAs(String text) {
        return new Option<>(names, text, value, fallback, traits);
    }

    private <R> Option<R> with(Trait trait) {
        Set<Trait> all = EnumSet.of(trait);
        all.addAll(traits);
        return new Option<>(names, description, value, fallback, all);
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** The long name, as messages show it. */
    @Override
    public String toString() {
        return names.isEmpty() ? value.label() : names.getFirst();
    }
}
