package io.ottla.broker.cli;

import io.ottla.broker.bin.undelete.Wish;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.listing.TopicListing;
import io.ottla.broker.cli.listing.TopicOffsets;
import io.ottla.broker.cli.listing.TopicTables;
import io.ottla.broker.cli.listing.TopicUsage;
import io.ottla.broker.cli.manage.BinChanges;
import io.ottla.broker.cli.manage.TopicChanges;
import io.ottla.broker.cli.manage.TopicEmptyings;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.broker.provision.plan.BriefRetention;
import io.ottla.broker.status.survey.GroupSurvey;
import io.ottla.broker.text.Times;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Highlight;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.team.Teams;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The commands {@code ottla topics create}, {@code alter}, {@code empty}, {@code delete}, {@code list} and {@code describe}. */
final class TopicStepsProgram extends ShortForm {
    private static final Option<List<String>> NAMES = Option.words("NAME...", "The names of the topics.");
    private static final Option<Integer> PARTITIONS = Option.integer(
                    "--partitions", "N", 1, Integer.MAX_VALUE, "By default, the controllers' num.partitions.")
            .orShort("-p");
    private static final Option<Integer> REPLICAS = Option.integer(
                    "--replicas", "N", 1, Short.MAX_VALUE, "By default, the controllers' default.replication.factor.")
            .orShort("-r");
    private static final Option<Boolean> IF_NOT_EXISTS = Option.flag(
            "--if-not-exists", "Accepts a topic that exists, if it has the given partitions, replicas and settings.");
    private static final Option<List<String>> UNSET =
            Option.text("--unset", "KEY", "Returns a setting to its default.").commaSeparated();
    private static final Option<Boolean> SKIP_BIN =
            Option.flag("--skip-bin", "Keeps nothing in the bin, so that the records are erased.");
    private static final Option<String> AS =
            Option.text("--as", "NAME", "The new name. By default the former one, or NAME-restored if that is taken.");
    private static final Option<Boolean> INTERNAL =
            Option.flag("--internal", "Also lists the topics of the coordinators.");

    private static final Option<Long> UNUSED = Option.of(
            "--unused",
            "TIME",
            Times::durationMs,
            "Only the topics that are known to have had no write and no read for this long, such as 30d.");

    TopicStepsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Arguments that begin with an option are those of {@link TopicsProgram}. */
    @Override
    int run(String... args) {
        return args.length > 1 && !args[1].startsWith("-") ? super.run(args) : new TopicsProgram(out, err).run(args);
    }

    @Override
    Usage usage(String name) {
        Usage create = step(
                        "Creates topics, and waits until their leaders serve clients.",
                        "Example: ottla topics create orders -p 6 retention.ms=7d")
                .with(Option.words("NAME... [KEY=VALUE...]", "The names, and the settings for all of these topics."))
                .with(PARTITIONS, REPLICAS, IF_NOT_EXISTS)
                .with(force("Also takes a retention that seems to lack its unit, such as retention.ms=168."));
        Usage alter = step(
                        "Changes settings of topics, or adds partitions. Other settings stay as they are.",
                        "Example: ottla topics alter orders retention.ms=30d retention.bytes=10GB")
                .with(Option.words(
                        "NAME... [KEY=VALUE...]", "The names, and the new settings for all of these topics."))
                .with(PARTITIONS.describedAs("The new number of partitions, in all."), UNSET, DRY_RUN)
                .with(force("Also makes a change that deletes records, moves keys or weakens a guarantee."));
        Usage delete = step("Deletes topics. A name is never a pattern.")
                .with(NAMES, SKIP_BIN, force("Also deletes a topic that has records."));
        Usage undelete = client(
                        "Brings a deleted topic back from the bin, with its settings and the offsets of its groups. So it"
                                + " does for the records that a lower retention or an emptying has deleted.",
                        "Example: ottla topics undelete orders")
                .with(Option.words(
                        "NAME [KEY=VALUE...]", "The former name, and settings that replace the former ones."))
                .with(AS, BinProgram.ID, DRY_RUN, force("Also goes on if some records cannot come back."));
        return steps("Creates, alters, empties, deletes, undeletes, lists and describes topics.")
                .step("create", create)
                .step("alter", alter)
                .step(
                        "empty",
                        step("Deletes all records of topics. Their settings, and the offsets of groups, stay.")
                                .with(NAMES, DRY_RUN, force("Also empties a topic that has records.")))
                .step("delete", delete)
                .step("undelete", undelete)
                .step(
                        "list",
                        step("Lists the topics, with the state of their replicas, their sizes and their last use.")
                                .with(INTERNAL, UNUSED))
                .step(
                        "describe",
                        step("Shows the settings, partitions and offsets of topics.")
                                .with(NAMES));
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        return switch (parsed.step()) {
            case "create" -> create(parsed);
            case "alter" -> alter(parsed);
            case "empty" -> {
                List<String> names = names(parsed, parsed.words());
                yield change(parsed, (client, outcome) -> new TopicEmptyings(client, outcome).empty(names));
            }
            case "delete" -> {
                List<String> names = names(parsed, parsed.words());
                yield change(
                        parsed,
                        (client, outcome) -> new TopicChanges(client, ClientClock.REAL, outcome)
                                .delete(names, parsed.has(SKIP_BIN)));
            }
            case "undelete" -> undelete(parsed);
            case "describe" -> describe(parsed, names(parsed, parsed.words()));
            default -> list(parsed);
        };
    }

    private static List<String> names(Arguments parsed, List<String> given) {
        if (given.isEmpty()) {
            throw parsed.wrongUse("name at least one topic");
        }
        for (String name : given) {
            TopicNames.validate(name).ifPresent(error -> {
                throw parsed.wrongUse(error.message());
            });
        }
        return given.stream().distinct().toList();
    }

    private int create(Arguments parsed) throws InterruptedException {
        TopicWords words = TopicWords.of(parsed);
        int partitions = parsed.valueOr(PARTITIONS, CreateTopics.DEFAULT);
        int replicas = parsed.valueOr(REPLICAS, CreateTopics.DEFAULT);
        List<NewTopic> topics = names(parsed, words.names()).stream()
                .map(name -> new NewTopic(name, partitions, replicas, words.settings()))
                .toList();
        return change(parsed, (client, outcome) -> {
            BriefRetention.harms(words.bare())
                    .forEach(harm -> outcome.harm(harm + ", and may lack a unit, as in 7d or 10GB"));
            new TopicChanges(client, ClientClock.REAL, outcome).create(topics, parsed.has(IF_NOT_EXISTS));
        });
    }

    private int alter(Arguments parsed) throws InterruptedException {
        TopicWords words = TopicWords.of(parsed);
        List<String> names = names(parsed, words.names());
        Set<String> unset = new TreeSet<>(parsed.names(UNSET));
        OptionalInt partitions =
                parsed.value(PARTITIONS).stream().mapToInt(Integer::intValue).findAny();
        parsed.require(
                partitions.isPresent() || !words.settings().isEmpty() || !unset.isEmpty(),
                "name a change: KEY=VALUE, --unset KEY or --partitions N");
        unset.forEach(key -> parsed.require(!words.settings().containsKey(key), "the key " + key + " is given twice"));
        return change(
                parsed,
                (client, outcome) -> new TopicChanges(client, ClientClock.REAL, outcome)
                        .alter(names, partitions, words.settings(), unset));
    }

    private int undelete(Arguments parsed) throws InterruptedException {
        TopicWords words = TopicWords.of(parsed);
        parsed.require(words.names().size() == 1, "name exactly one topic");
        List<String> names = names(
                parsed,
                Stream.concat(words.names().stream(), parsed.value(AS).stream()).toList());
        var wish = new Wish(names.getFirst(), parsed.value(BinProgram.ID), parsed.value(AS), words.settings());
        return change(parsed, (client, outcome) -> {
            BriefRetention.harms(words.bare())
                    .forEach(harm -> outcome.harm(harm + ", and may lack a unit, as in 7d or 10GB"));
            new BinChanges(client, ClientClock.REAL, outcome).undelete(wish, this::say);
        });
    }

    private int list(Arguments parsed) throws IOException {
        boolean withInternal = parsed.has(INTERNAL);
        try (CommandClient client = connect(parsed)) {
            TopicListing listing = new TopicListing(client);
            var topics = listing.find(topic -> withInternal || !topic.isInternal());
            var usage = new TopicUsage(client, new Connector(security(parsed), TopicUsage.ANSWER_TIMEOUT_MS));
            usage.failure().ifPresent(cause -> complain("some sizes and times are unknown: " + cause));
            long nowMs = ClientClock.REAL.nowMs();
            var shown = parsed.value(UNUSED)
                    .map(spanMs -> unused(topics, usage, nowMs - spanMs))
                    .orElse(topics);
            Teams teams = GroupSurvey.teams(client);
            output.table(TopicTables.ofTopics(shown, usage, teams, nowMs));
            output.json(() -> TopicListing.list(shown, usage, teams));
            return parsed.has(UNUSED) && usage.failure().isPresent() ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private List<MetadataResponseTopic> unused(List<MetadataResponseTopic> topics, TopicUsage usage, long sinceMs) {
        var idle = topics.stream()
                .filter(topic -> !usage.useOf(topic).isUsedSince(sinceMs))
                .toList();
        var unused = idle.stream()
                .filter(topic -> usage.useOf(topic).isUnusedSince(sinceMs))
                .toList();
        if (unused.size() < idle.size()) {
            complain("left out " + Words.some(idle.size() - unused.size(), "topic")
                    + " whose use is not known for that long");
        }
        return unused;
    }

    private int describe(Arguments parsed, List<String> names) throws IOException {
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
