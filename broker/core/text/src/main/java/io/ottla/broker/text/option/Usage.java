package io.ottla.broker.text.option;

import io.ottla.broker.text.option.Arguments.Given;
import io.ottla.broker.text.option.Option.Trait;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.ParserSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** A command's help and options, or its steps. Picocli keeps the parsed values here, so a usage serves one run. */
public final class Usage {
    private static final int HELP_COLUMNS = 120;
    private static final int NAME_COLUMNS = 32;

    private final CommandSpec spec = CommandSpec.create();
    private final Map<String, Usage> steps = new LinkedHashMap<>();
    private IHelpSectionRenderer sections = help -> "";

    /** @param description paragraphs; {@code %n} is a line break */
    public Usage(String... description) {
        spec.usageMessage().description(description);
    }

    public Usage with(Option<?>... options) {
        return with(List.of(options));
    }

    public Usage with(List<? extends Option<?>> options) {
        for (Option<?> option : options) {
            spec.add(
                    option.names().isEmpty()
                            ? positional(option)
                            : named(option).build());
        }
        return this;
    }

    /** Adds options that the help lists under a heading, in this order. Such a help leaves out all other options. */
    public Usage section(String heading, List<? extends Option<?>> options) {
        List<OptionSpec> listed =
                options.stream().map(option -> named(option).build()).toList();
        listed.forEach(spec::addOption);
        IHelpSectionRenderer earlier = sections;
        sections = help -> earlier.render(help) + "\n" + heading + "\n" + help.optionListExcludingGroups(listed);
        spec.usageMessage().sortOptions(false).sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, sections);
        return this;
    }

    /** Adds {@code -h} and {@code --help}. With them, no option is required. */
    public Usage withHelp() {
        spec.add(OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Print this help and exit.")
                .build());
        return this;
    }

    /** Adds a subcommand, such as "create" in {@code ottla topics create}. */
    public Usage step(String name, Usage step) {
        steps.put(name, step);
        spec.addSubcommand(name, step.spec);
        // Without a step, the error is to name the steps, and not the first option.
        return parser(parser -> parser.stopAtUnmatched(true).unmatchedArgumentsAllowed(true));
    }

    public Map<String, Usage> steps() {
        return steps;
    }

    /** Ends the help with the exit codes, such as "0 success, 1 failure". */
    public Usage exitCodes(String codes) {
        return footer("%nExit codes: " + codes + ".");
    }

    public Usage footer(String... lines) {
        return layout(help -> help.footer(lines));
    }

    public Usage layout(Consumer<UsageMessageSpec> change) {
        change.accept(spec.usageMessage());
        return this;
    }

    public Usage parser(Consumer<ParserSpec> change) {
        change.accept(spec.parser());
        return this;
    }

    public CommandSpec spec() {
        return spec;
    }

    /** Parses the arguments after the command's name. */
    public Arguments parse(String... arguments) {
        return argumentsOf(new CommandLine(spec).parseArgs(arguments));
    }

    /** Returns the arguments that picocli has found for a command or a step. */
    public static Arguments argumentsOf(ParseResult parsed) {
        Map<String, Given> given = new HashMap<>();
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            given.put(option.longestName(), new Given(option.originalStringValues(), option.getValue()));
        }
        for (PositionalParamSpec argument : parsed.matchedPositionalsSet()) {
            Given values = new Given(argument.originalStringValues(), argument.getValue());
            given.put(argument.paramLabel(), values);
            given.putIfAbsent(Arguments.WORDS, values);
        }
        CommandSpec command = parsed.commandSpec();
        return new Arguments(
                command.name(),
                given,
                parsed.unmatched(),
                mistake -> new ParameterException(command.commandLine(), mistake));
    }

    /** Returns the help of a usage that is not parsed yet. It begins with the synopsis, such as "Usage: ottla read TOPIC". */
    public String help(String synopsis) {
        layout(help -> help.synopsisHeading("")
                .customSynopsis(synopsis)
                .descriptionHeading("%n")
                .width(HELP_COLUMNS)
                .longOptionsMaxWidth(NAME_COLUMNS));
        return new CommandLine(spec).setSeparator(" ").getUsageMessage(CommandLine.Help.Ansi.OFF);
    }

    private static OptionSpec.Builder named(Option<?> option) {
        OptionSpec.Builder named = OptionSpec.builder(option.names().toArray(String[]::new))
                .description(option.description())
                .paramLabel(option.value().label())
                .type(typeOf(option))
                .auxiliaryTypes(option.value().type())
                .splitRegex(option.is(Trait.COMMA_SEPARATED) ? "," : "")
                .converters(convertersOf(option))
                .required(option.is(Trait.REQUIRED))
                .hidden(option.is(Trait.HIDDEN));
        option.fallback().ifPresent(text -> named.arity("0..1").fallbackValue(text));
        return option.is(Trait.SEVERAL_WORDS) ? named.arity("1..*") : named;
    }

    private PositionalParamSpec positional(Option<?> option) {
        String rest = option.is(Trait.REPEATED) ? "..*" : "";
        return PositionalParamSpec.builder()
                .description(option.description())
                .paramLabel(option.value().label())
                .type(typeOf(option))
                .auxiliaryTypes(option.value().type())
                .splitRegex(option.is(Trait.COMMA_SEPARATED) ? "," : "")
                .index(spec.positionalParameters().size() + rest)
                .arity((option.is(Trait.REQUIRED) ? "1" : "0") + (rest.isEmpty() ? "..1" : rest))
                .required(option.is(Trait.REQUIRED))
                .hideParamSyntax(option.is(Trait.LABEL_IS_SYNOPSIS))
                .build();
    }

    private static Class<?> typeOf(Option<?> option) {
        return option.is(Trait.REPEATED) ? List.class : option.value().type();
    }

    private static ITypeConverter<?>[] convertersOf(Option<?> option) {
        return option.value().reader().stream()
                .<ITypeConverter<?>>map(reader -> text -> {
                    try {
                        return reader.apply(text);
                    } catch (IllegalArgumentException wrong) {
                        throw new TypeConversionException(wrong.getMessage());
                    }
                })
                .toArray(ITypeConverter<?>[]::new);
    }
}
