package io.ottla.tools.command;

import io.ottla.broker.text.Typos;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.WrongUseException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Refuses an option that a command lacks, and gives advice if the option belongs to kcat, rpk or Kafka's tools. */
public final class UnknownOptions {
    /** Advice for the options by which other programs name a cluster or a topic. */
    private static final Map<String, String> COMMON_HABITS = Map.of(
            "-b|--brokers?|--broker-list", "write --bootstrap-server HOST:PORT",
            "-F|-X", "put the settings into the file of --command-config",
            "-t|--topics?", "name the topic without an option");

    private UnknownOptions() {}

    /**
     * Fails if an unmatched argument looks like an option. After "--", a name may begin with a hyphen.
     *
     * @param habits the advice for options of other programs, by a regular expression
     */
    public static void refuse(String command, Arguments arguments, List<Option<?>> known, Map<String, String> habits) {
        for (String argument : arguments.unmatched()) {
            if (argument.equals("--")) {
                return;
            }
            if (argument.startsWith("-") && argument.length() > 1) {
                String name = argument.split("=", 2)[0];
                throw new WrongUseException("'" + command + "' has no option " + name
                        + hintFor(name, known.stream().map(Option::toString).toList(), habits) + "; see '" + command
                        + " --help'");
            }
        }
    }

    private static String hintFor(String typed, List<String> known, Map<String, String> habits) {
        String asLong = typed.replaceFirst("^-+", "--");
        // A short option may have its value attached, as in -c10.
        String name = typed.startsWith("--") || known.contains(asLong) ? typed : typed.substring(0, 2);
        return Stream.concat(habits.entrySet().stream(), COMMON_HABITS.entrySet().stream())
                .filter(habit -> name.matches(habit.getKey()))
                .map(habit -> "; " + habit.getValue())
                .findAny()
                .orElseGet(() -> asLong.length() > 4 ? Typos.suggestion(asLong, known.stream()) : "");
    }
}
