package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.TopicListing;
import io.ottla.broker.cli.listing.TopicOffsets;
import io.ottla.broker.cli.listing.TopicTables;
import io.ottla.broker.cli.manage.TopicChanges;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.TopicNames;
import io.ottla.terminal.Colour;
import io.ottla.terminal.Highlight;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The commands {@code ottla topics create}, {@code delete}, {@code list} and {@code describe}. */
final class TopicStepsProgram extends ShortForm {
    private static final String PARTITIONS = "--partitions";
    private static final String REPLICAS = "--replicas";
    private static final String IF_NOT_EXISTS = "--if-not-exists";
    private static final String INTERNAL = "--internal";

    TopicStepsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** False for the arguments of {@link TopicsProgram}, which begin with an option. */
    static boolean takes(String[] args) {
        return args.length > 1 && !args[1].startsWith("-");
    }

    @Override
    String description() {
        return "Creates, deletes, lists and describes topics.";
    }

    @Override
    List<CommandSpec> steps() {
        return List.of(
                step(
                                "create",
                                "Creates topics, and waits until their leaders serve clients.",
                                "Example: ottla topics create orders -p 6 retention.ms=86400000")
                        .addPositional(
                                words("NAME... [KEY=VALUE...]", "The names, and the settings for all of these topics."))
                        .addOption(count(
                                "-p", PARTITIONS, Integer.MAX_VALUE, "By default, the controllers' num.partitions."))
                        .addOption(count(
                                "-r",
                                REPLICAS,
                                Short.MAX_VALUE,
                                "By default, the controllers' default.replication.factor."))
                        .addOption(ListingCommand.flag(IF_NOT_EXISTS, "Leaves a topic that exists as it is.")),
                step("delete", "Deletes topics. A name is never a pattern.")
                        .addPositional(words("NAME...", "The names of the topics."))
                        .addOption(force("Also deletes a topic that has records.")),
                step("list", "Lists the topics, with the state of their replicas.")
                        .addOption(ListingCommand.flag(INTERNAL, "Also lists the topics of the coordinators.")),
                step("describe", "Shows the settings, partitions and offsets of topics.")
                        .addPositional(words("NAME...", "The names of the topics.")));
    }

    private static OptionSpec count(String letter, String name, int max, String description) {
        return OptionSpec.builder(letter, name)
                .paramLabel("N")
                .description(description)
                .type(Integer.class)
                .converters(text -> (int) CommandLineModel.wholeNumber(text, 1, max))
                .build();
    }

    @Override
    int execute(String name, ParseResult parsed) throws IOException, InterruptedException {
        return switch (name) {
            case "create" -> create(parsed);
            case "delete" -> {
                List<String> names = names(parsed, arguments(parsed));
                yield change(
                        parsed, (client, outcome) -> new TopicChanges(client, ClientClock.REAL, outcome).delete(names));
            }
            case "describe" -> describe(parsed, names(parsed, arguments(parsed)));
            default -> list(parsed);
        };
    }

    private static List<String> names(ParseResult parsed, List<String> given) {
        if (given.isEmpty()) {
            throw wrongUse(parsed, "name at least one topic");
        }
        for (String name : given) {
            TopicNames.validate(name).ifPresent(error -> {
                throw wrongUse(parsed, error.message());
            });
        }
        return given.stream().distinct().toList();
    }

    private int create(ParseResult parsed) throws InterruptedException {
        List<String> given = new ArrayList<>();
        Map<String, String> settings = new TreeMap<>();
        for (String argument : arguments(parsed)) {
            // The name of a topic has no "=".
            String[] pair = argument.split("=", 2);
            if (!given.isEmpty() && argument.matches("\\d+")) {
                throw wrongUse(
                        parsed,
                        "for " + argument + " partitions, write -p " + argument
                                + "; a topic with a number as its name needs a command of its own");
            } else if (pair.length == 1) {
                given.add(argument);
            } else if (settings.put(pair[0], pair[1]) != null) {
                throw wrongUse(parsed, "the key " + pair[0] + " is given twice");
            }
        }
        int partitions = parsed.matchedOptionValue(PARTITIONS, CreateTopics.DEFAULT);
        int replicas = parsed.matchedOptionValue(REPLICAS, CreateTopics.DEFAULT);
        List<NewTopic> topics = names(parsed, given).stream()
                .map(name -> new NewTopic(name, partitions, replicas, settings))
                .toList();
        return change(
                parsed,
                (client, outcome) -> new TopicChanges(client, ClientClock.REAL, outcome)
                        .create(topics, parsed.matchedOptionValue(IF_NOT_EXISTS, false)));
    }

    private int list(ParseResult parsed) throws IOException {
        boolean withInternal = parsed.matchedOptionValue(INTERNAL, false);
        try (CommandClient client = connect(parsed)) {
            TopicListing listing = new TopicListing(client);
            var topics = listing.find(topic -> withInternal || !topic.isInternal());
            output.table(TopicTables.ofTopics(topics));
            output.json(() -> listing.list(topics));
        }
        return ExitCode.OK;
    }

    private int describe(ParseResult parsed, List<String> names) throws IOException {
        try (CommandClient client = connect(parsed)) {
            var topics = TopicListing.named(client, names);
            var settings = new TopicListing(client).ownSettings(topics);
            TopicOffsets offsets = TopicOffsets.read(client.impatient(), topics);
            offsets.failure().ifPresent(cause -> complain("some offsets are unknown: " + cause));
            for (MetadataResponseTopic topic : topics) {
                output.text(topic.name().equals(topics.getFirst().name()) ? List.of() : List.of(""));
                output.text(
                        List.of("Topic " + topic.name() + ", id " + topic.topicId()),
                        List.of(Highlight.of(Colour.CYAN, "^[^,]+")));
                output.text(
                        settings.containsKey(topic.name())
                                ? settings.get(topic.name()).entrySet().stream()
                                        .map(pair -> "  " + pair)
                                        .toList()
                                : List.of("  The settings are hidden, since you lack DescribeConfigs on the topic."));
                output.table(TopicTables.ofPartitions(topic, offsets));
            }
            output.json(() -> TopicListing.describe(topics, settings, Optional.of(offsets)));
        }
        return ExitCode.OK;
    }
}
