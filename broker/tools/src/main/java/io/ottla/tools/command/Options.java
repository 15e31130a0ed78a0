package io.ottla.tools.command;

import io.ottla.broker.text.Typos;
import io.ottla.option.Option;
import io.ottla.option.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** A command's own options, taken out of its arguments, and read by their long names. The other arguments stay as they are. */
public final class Options {
    /** Options of Kafka's tools whose values are names, which may look like options. */
    private static final List<Option<String>> TAKE_NAME = List.of(
            Option.text("--topic", "NAME", "").hidden(),
            Option.text("--group", "NAME", "").hidden());

    /** No argument has this character, so picocli leaves "--" among the other arguments. */
    private static final String NO_DELIMITER = "\0";

    private static final int HELP_COLUMNS = 120;
    private static final int NAME_COLUMNS = 32;

    /** Advice for the options by which kcat, rpk and Kafka's tools name a cluster or a topic. */
    private static final Map<String, String> COMMON_HABITS = Map.of(
            "-b|--brokers?|--broker-list", "write --bootstrap-server HOST:PORT",
            "-F|-X", "put the settings into the file of --command-config",
            "-t|--topics?", "name the topic without an option");

    private final ParseResult parsed;
    private final List<String> others = new ArrayList<>();

    public Options(Usage usage, List<String> arguments) {
        usage.with(TAKE_NAME)
                .parser(parser -> parser.unmatchedArgumentsAllowed(true)
                        .overwrittenOptionsAllowed(true)
                        .allowOptionsAsOptionParameters(true)
                        .posixClusteredShortOptionsAllowed(false)
                        .expandAtFiles(false)
                        .endOfOptionsDelimiter(NO_DELIMITER));
        try {
            parsed = usage.parse(arguments.toArray(String[]::new)).parsed();
        } catch (MissingParameterException wrong) {
            throw needsValue((OptionSpec) wrong.getMissing().getFirst());
        } catch (ParameterException wrong) {
            throw new WrongUseException(wrong.getMessage());
        }
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            if (option.hidden()) {
                option.originalStringValues().forEach(name -> others.addAll(List.of(option.longestName(), name)));
            } else if (option.arity().min() > 0 && option.originalStringValues().contains("")) {
                throw needsValue(option);
            }
        }
        others.addAll(parsed.unmatched());
    }

    private static WrongUseException needsValue(OptionSpec option) {
        return new WrongUseException(option.longestName() + " needs a value");
    }

    /** Returns the help of a usage that is not parsed. It begins with the synopsis, such as "Usage: ottla read TOPIC". */
    public static String help(Usage usage, String... synopsis) {
        usage.layout(help -> help.synopsisHeading("")
                .customSynopsis(synopsis)
                .descriptionHeading("%n")
                .width(HELP_COLUMNS)
                .longOptionsMaxWidth(NAME_COLUMNS));
        return new CommandLine(usage.spec()).setSeparator(" ").getUsageMessage(CommandLine.Help.Ansi.OFF);
    }

    public boolean has(String option) {
        return parsed.hasMatchedOption(option) && !Boolean.FALSE.equals(parsed.matchedOptionValue(option, null));
    }

    public List<String> all(String option) {
        return has(option) ? parsed.matchedOption(option).originalStringValues() : List.of();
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
        List<String> known = parsed.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .toList();
        String asLong = typed.replaceFirst("^-+", "--");
        // A short option may have its value attached, as in -c10.
        String name = typed.startsWith("--") || known.contains(asLong) ? typed : typed.substring(0, 2);
        return Stream.concat(habits.entrySet().stream(), COMMON_HABITS.entrySet().stream())
                .filter(habit -> name.matches(habit.getKey()))
                .map(habit -> "; " + habit.getValue())
                .findAny()
                .orElseGet(() -> asLong.length() > 4 ? Typos.suggestion(asLong, known.stream()) : "");
    }

    /** The other arguments, in their order. */
    public List<String> others() {
        return others;
    }
}
