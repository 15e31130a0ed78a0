package io.ottla.broker.provision.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.ByteSize;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.LogText;
import io.ottla.broker.text.Typos;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A value in a document, with its key and its place. Each method that expects a form throws a {@link
 * WrongDeclarationException} for another one.
 */
record Field(String file, int line, String key, Value value) {
    private static final Pattern DECIMAL = Pattern.compile("\\d{1,30}(?:\\.\\d{1,30})?");

    private static final Pattern TYPOGRAPHIC_QUOTE = Pattern.compile("[\\u2018-\\u201F]");

    sealed interface Value {}

    record Nothing() implements Value {}

    record Text(String text, boolean isQuoted) implements Value {}

    record Items(List<Field> items) implements Value {}

    record Entries(Map<String, Field> entries) implements Value {}

    static String place(String file, int line) {
        return file + ", line " + line;
    }

    String place() {
        return place(file, line);
    }

    WrongDeclarationException wrong(String reason) {
        return new WrongDeclarationException(place(), LogText.printable(reason));
    }

    boolean hasValue() {
        return !(value instanceof Nothing);
    }

    Map<String, Field> entries() {
        if (value instanceof Entries map) {
            return map.entries();
        }
        throw wrong(key + " must have fields, each as 'name: value'");
    }

    List<Field> items() {
        if (value instanceof Items list) {
            return list.items();
        }
        throw wrong(key + " must be a list");
    }

    /** A field without a value counts as absent, as in Kubernetes. */
    Optional<Field> find(String name) {
        return Optional.ofNullable(entries().get(name)).filter(Field::hasValue);
    }

    Field get(String name) {
        return find(name).orElseThrow(() -> wrong(key + " lacks the field " + name));
    }

    /** Refuses all other fields, and returns this one. */
    Field only(String... names) {
        List<String> known = List.of(names);
        for (Field field : entries().values()) {
            if (!known.contains(field.key)) {
                throw field.wrong(key + " has no field " + field.key + advice(field.key, known));
            }
        }
        return this;
    }

    /** The text as it was written. */
    String text() {
        if (!(value instanceof Text scalar)) {
            throw wrong(key + " must have a single value");
        }
        return scalar.text();
    }

    /** A name. The leftovers of a word processor would make it another one, so they count only in quotes. */
    String name() {
        String name = text();
        if (name.isEmpty() || name.getBytes(UTF_8).length > Short.MAX_VALUE / 2) {
            throw wrong(key + " is " + (name.isEmpty() ? "empty" : "too long"));
        }
        boolean isOdd = !FileText.plain(name).equals(name)
                || TYPOGRAPHIC_QUOTE.matcher(name).lookingAt();
        if (isOdd && !((Text) value).isQuoted()) {
            throw wrong(key + " has an invisible character or a typographic quote; remove it, or use straight quotes");
        }
        return name;
    }

    String oneOf(String... words) {
        return oneOf(List.of(words), word -> word);
    }

    <T> T oneOf(List<T> choices, Function<T, String> wordOf) {
        List<String> words = choices.stream().map(wordOf).toList();
        int index = words.indexOf(text());
        if (index < 0) {
            throw wrong(key + " cannot be " + LogText.quoted(text()) + advice(text(), words));
        }
        return choices.get(index);
    }

    double positiveNumber() {
        String digits = PlainValues.number(this);
        double number = DECIMAL.matcher(digits).matches() ? Double.parseDouble(digits) : 0;
        if (number == 0) {
            throw wrong(key + " must be a number above 0, not " + LogText.quoted(digits));
        }
        return number;
    }

    int count(int max) {
        String digits = PlainValues.number(this);
        if (!digits.matches("[1-9]\\d{0,9}") || Long.parseLong(digits) > max) {
            throw wrong(key + " must be a whole number from 1 to " + max + ", not " + LogText.quoted(digits));
        }
        return Integer.parseInt(digits);
    }

    /** A number of bytes, which may have a unit. */
    long size() {
        String text = PlainValues.number(this);
        try {
            return ByteSize.parse(text);
        } catch (IllegalArgumentException noSize) {
            throw wrong(key + ": " + noSize.getMessage());
        }
    }

    /** The word that was probably meant. */
    static Optional<String> closest(String given, List<String> words) {
        return words.stream()
                .filter(given::equalsIgnoreCase)
                .findFirst()
                .or(() -> Typos.closest(given, words.stream()));
    }

    private static String advice(String given, List<String> words) {
        return closest(given, words)
                .map(meant -> "; did you mean " + meant + "?")
                .orElse(" (allowed: " + String.join(", ", words) + ")");
    }

    /** Leaves out the value, which may be secret. */
    @Override
    public String toString() {
        return place() + ": " + key;
    }
}
