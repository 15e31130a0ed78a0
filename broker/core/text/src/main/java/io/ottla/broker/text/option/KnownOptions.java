package io.ottla.broker.text.option;

import io.ottla.broker.text.option.Arguments.Given;
import io.ottla.broker.text.option.Option.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes some flags and text options out of a command line, and leaves the other arguments {@linkplain
 * Arguments#unmatched unmatched}, such as those for one of Kafka's tools. A value may look like an option, but must not be
 * empty. If an option that is not repeated is given twice, its last value counts.
 *
 * <p>The commands on Kafka's client use picocli only for their help. Java 25 cannot store picocli's classes in a class
 * archive, and loading them takes a fifth of the CPU time of a short {@code ottla read}.
 */
public final class KnownOptions {
    /** Options of Kafka's tools whose values are names. A name may look like an option, as in {@code --topic --raw}. */
    private static final Set<String> NAMES_OF_KAFKA = Set.of("--topic", "--group");

    private KnownOptions() {}

    /** @throws WrongUseException if a value is missing or wrong */
    public static Arguments parse(List<Option<?>> options, List<String> arguments) {
        Map<String, Option<?>> byName = new HashMap<>();
        options.forEach(option -> option.names().forEach(name -> byName.put(name, option)));
        Map<String, Given> given = new HashMap<>();
        List<String> unmatched = new ArrayList<>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            String[] parts = word.split("=", 2);
            Option<?> option = byName.get(parts[0]);
            if (option == null) {
                unmatched.add(word);
                if (NAMES_OF_KAFKA.contains(word) && rest.hasNext()) {
                    unmatched.add(rest.next());
                }
            } else if (option.value().type() == boolean.class) {
                given.put(option.toString(), flag(option, parts.length == 2 ? parts[1] : "true"));
            } else {
                String value = parts.length == 2 ? parts[1] : rest.hasNext() ? rest.next() : "";
                given.put(option.toString(), text(option, value, given));
            }
        }
        return new Arguments("", given, unmatched, WrongUseException::new);
    }

    private static Given flag(Option<?> option, String value) {
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw new WrongUseException(option + " takes no value");
        }
        return new Given(List.of(value), Boolean.valueOf(value));
    }

    private static Given text(Option<?> option, String value, Map<String, Given> earlier) {
        if (value.isEmpty()) {
            throw new WrongUseException(option + " needs a value");
        }
        List<String> typed = new ArrayList<>();
        if (earlier.containsKey(option.toString())) {
            typed.addAll(earlier.get(option.toString()).typed());
        }
        typed.addAll(option.is(Trait.COMMA_SEPARATED) ? List.of(value.split(",", -1)) : List.of(value));
        return new Given(typed, option.is(Trait.REPEATED) ? typed : value);
    }
}
