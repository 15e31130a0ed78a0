package io.ottla.tools.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A command's own options, taken out of its arguments. A value follows its option, or an equals sign. */
public final class Options {
    /** Options of Kafka's tools whose values are names, which may look like options. */
    private static final Set<String> TAKE_NAME = Set.of("--topic", "--group");

    private final Map<String, List<String>> values = new HashMap<>();
    private final List<String> others = new ArrayList<>();

    public Options(List<String> arguments, Set<String> flags, Set<String> withValue) {
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            String[] parts = argument.split("=", 2);
            if (flags.contains(argument)) {
                values.put(argument, List.of());
            } else if (withValue.contains(parts[0])) {
                String value = parts.length == 2 ? parts[1] : rest.hasNext() ? rest.next() : "";
                if (value.isEmpty()) {
                    throw new WrongUseException(parts[0] + " needs a value");
                }
                values.computeIfAbsent(parts[0], name -> new ArrayList<>()).add(value);
            } else if (TAKE_NAME.contains(argument) && rest.hasNext()) {
                others.addAll(List.of(argument, rest.next()));
            } else {
                others.add(argument);
            }
        }
    }

    public boolean has(String option) {
        return values.containsKey(option);
    }

    public List<String> all(String option) {
        return values.getOrDefault(option, List.of());
    }

    /** Of several values, the last counts. */
    public Optional<String> value(String option) {
        return all(option).reversed().stream().findFirst();
    }

    /** @param expected words {@code pattern} for the user */
    public Optional<String> value(String option, String pattern, String expected) {
        Optional<String> value = value(option);
        if (value.isPresent() && !value.get().matches(pattern)) {
            throw new WrongUseException(option + " takes " + expected + ", and not '" + value.get() + "'");
        }
        return value;
    }

    /** The other arguments, in their order. */
    public List<String> others() {
        return others;
    }
}
