package io.ottla.tools.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A command's own options, taken out of its arguments. A value follows its option, or an equals sign. */
public final class Options {
    /** Options of Kafka's tools whose values are names, which may look like options. */
    private static final Set<String> TAKE_NAME = Set.of("--topic", "--group");

    /** Advice for the options by which kcat, rpk and Kafka's tools name a cluster or a topic. */
    private static final Map<String, String> COMMON_HABITS = Map.of(
            "-b|--brokers?|--broker-list", "write --bootstrap-server HOST:PORT",
            "-F|-X", "put the settings into the file of --command-config",
            "-t|--topics?", "name the topic without an option");

    private final Set<String> known = new TreeSet<>(Set.of("--profile"));
    private final Map<String, List<String>> values = new HashMap<>();
    private final List<String> others = new ArrayList<>();

    public Options(List<String> arguments, Set<String> flags, Set<String> withValue) {
        this(arguments, flags, withValue, Map.of());
    }

    /** @param shortFlags the long name of each short one */
    public Options(List<String> arguments, Set<String> flags, Set<String> withValue, Map<String, String> shortFlags) {
        known.addAll(flags);
        known.addAll(withValue);
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            String[] parts = argument.split("=", 2);
            if (flags.contains(argument) || shortFlags.containsKey(argument)) {
                values.put(shortFlags.getOrDefault(argument, argument), List.of());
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

    /** Returns a whole number from 0 on. */
    public OptionalLong count(String option) {
        return value(option, "\\d{1,18}", "a whole number").stream()
                .mapToLong(Long::parseLong)
                .findAny();
    }

    /** Fails if more than one of these options is given. */
    public void refuseTogether(String... options) {
        List<String> given = Stream.of(options).filter(this::has).toList();
        if (given.size() > 1) {
            throw new WrongUseException(given.get(0) + " does not go with " + given.get(1) + "; leave out one");
        }
    }

    /**
     * Fails if one of the other arguments looks like an option. After "--", a name may begin with a hyphen.
     *
     * @param habits the advice for options of other programs, by a regular expression
     */
    public void refuseUnknown(String command, Map<String, String> habits) {
        int end = others.indexOf("--");
        for (String argument : end < 0 ? others : others.subList(0, end)) {
            if (argument.startsWith("-") && argument.length() > 1) {
                String name = argument.split("=", 2)[0];
                throw new WrongUseException("'" + command + "' has no option " + name + hintFor(name, habits)
                        + "; see '" + command + " --help'");
            }
        }
        others.remove("--");
    }

    private String hintFor(String typed, Map<String, String> habits) {
        String asLong = typed.replaceFirst("^-+", "--");
        // A short option may have its value attached, as in -c10.
        String name = typed.startsWith("--") || known.contains(asLong) ? typed : typed.substring(0, 2);
        return Stream.concat(habits.entrySet().stream(), COMMON_HABITS.entrySet().stream())
                .filter(habit -> name.matches(habit.getKey()))
                .map(habit -> "; " + habit.getValue())
                .findAny()
                .or(() -> known.stream()
                        .filter(option -> asLong.length() > 4 && !option.equals(typed))
                        .filter(option -> option.startsWith(asLong) || unsharedLetters(asLong, option) <= 2)
                        .min(Comparator.comparingInt(option -> unsharedLetters(asLong, option)))
                        .map(option -> " (did you mean " + option + "?)"))
                .orElse("");
    }

    /** Swapped letters count nothing, a missing letter counts 1, and a wrong letter counts 2. */
    private static int unsharedLetters(String typed, String option) {
        Map<Integer, Integer> surplus = new HashMap<>();
        typed.chars().forEach(letter -> surplus.merge(letter, 1, Integer::sum));
        option.chars().forEach(letter -> surplus.merge(letter, -1, Integer::sum));
        return surplus.values().stream().mapToInt(Math::abs).sum();
    }

    /** The other arguments, in their order. */
    public List<String> others() {
        return others;
    }
}
