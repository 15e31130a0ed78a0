package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.GroupListing;
import io.ottla.broker.cli.listing.GroupReport;
import io.ottla.broker.cli.listing.Trends;
import io.ottla.broker.cli.manage.GroupChanges;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.provision.offset.Reset;
import io.ottla.broker.provision.offset.ResetTarget;
import io.ottla.broker.status.print.StatusJson;
import io.ottla.broker.status.print.StatusText;
import io.ottla.broker.text.Times;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Highlight;
import java.io.IOException;
import java.io.PrintStream;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The commands {@code ottla groups list}, {@code describe}, {@code reset} and {@code delete}. */
final class GroupStepsProgram extends ShortForm {
    private static final Option<List<String>> NAMES = Option.words("NAME...", "The names of the groups.");
    private static final Option<ResetTarget> TO = Option.of(
            "--to",
            "PLACE",
            GroupStepsProgram::place,
            "earliest, latest, or a time such as 2h, yesterday or 'Jan 31 14:30'.");
    private static final Option<ResetTarget> OFFSET = Option.of(
            "--offset",
            "N",
            text -> number(ResetTarget.Kind.OFFSET, "\\d{1,18}", text),
            "This offset in each partition.");
    private static final Option<ResetTarget> SHIFT = Option.of(
            "--shift",
            "N",
            text -> number(ResetTarget.Kind.SHIFT, "[-+]?\\d{1,18}", text),
            "This many offsets forward, or back if N is negative.");
    private static final Option<List<String>> TOPICS = Option.text(
                    "--topic", "NAME", "By default, all topics in which the group has offsets.")
            .commaSeparated();
    private static final Option<List<Integer>> PARTITIONS = Option.integer(
                    "--partition", "N", 0, Integer.MAX_VALUE, "Only these partitions of the named topics.")
            .commaSeparated();

    private static final Option<Boolean> NO_WAIT =
            Option.flag("--no-wait", "Does not wait 5 s for the trend of groups that are behind.");

    GroupStepsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Arguments that begin with an option are those of {@link GroupsProgram}. */
    @Override
    int run(String... args) {
        return args.length > 1 && !args[1].startsWith("-") ? super.run(args) : new GroupsProgram(out, err).run(args);
    }

    @Override
    Usage usage(String name) {
        Usage reset = step(
                        "Moves the offsets of a group without members. Needs --to, --offset or --shift.",
                        "Example: ottla groups reset billing --to 2h")
                .with(Option.words("NAME", "The name of the group."), TO, OFFSET, SHIFT, TOPICS, PARTITIONS, DRY_RUN)
                .with(
                        force(
                                "Also takes an --offset outside the log or a time in the future, and rewinds repartition topics."));
        Usage delete = step("Deletes groups without members.")
                .with(NAMES, DRY_RUN, force("Also deletes a group that has offsets."));
        return steps("Lists, describes, resets and deletes groups of all types.")
                .step(
                        "list",
                        step("Lists the groups, with their states, lags, trends and findings.")
                                .with(NO_WAIT))
                .step(
                        "describe",
                        step("Shows the offsets, lags and members of groups.").with(NAMES))
                .step("reset", reset)
                .step("delete", delete);
    }

    private static ResetTarget place(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "earliest", "beginning", "start" -> ResetTarget.EARLIEST;
            case "latest", "end" -> ResetTarget.LATEST;
            default -> {
                if (text.matches("[-+]?\\d+")) {
                    throw new IllegalArgumentException("a number has several meanings; write " + meaningsOf(text));
                }
                yield new ResetTarget(
                        ResetTarget.Kind.TIME, Times.parse("", text, ZonedDateTime.now(ZoneId.systemDefault())));
            }
        };
    }

    private static String meaningsOf(String number) {
        String offset = number.matches("\\d+") ? "--offset " + number + ", " : "";
        String time = number.matches("\\d{10}|\\d{13}") ? "--to @" + number + " for a timestamp" : "a time such as 15m";
        return offset + "--shift " + number + ", or " + time;
    }

    private static ResetTarget number(ResetTarget.Kind kind, String form, String text) {
        if (!text.matches(form)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no " + kind.name().toLowerCase(Locale.ROOT) + ", such as 100");
        }
        return new ResetTarget(kind, Long.parseLong(text));
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        return switch (parsed.step()) {
            case "describe" -> describe(parsed, names(parsed));
            case "reset" -> reset(parsed);
            case "delete" -> {
                List<String> names = names(parsed);
                yield change(
                        parsed, (client, outcome) -> new GroupChanges(client, ClientClock.REAL, outcome).delete(names));
            }
            default -> list(parsed);
        };
    }

    private static List<String> names(Arguments parsed) {
        parsed.require(!parsed.words().isEmpty(), "name at least one group");
        return parsed.words().stream().distinct().toList();
    }

    private int reset(Arguments parsed) throws InterruptedException {
        parsed.require(
                parsed.words().size() == 1, "name exactly one group, and its place by an option such as --to earliest");
        List<ResetTarget> targets = Stream.of(TO, OFFSET, SHIFT)
                .flatMap(option -> parsed.value(option).stream())
                .toList();
        parsed.require(targets.size() == 1, "give exactly one of --to, --offset and --shift");
        parsed.require(parsed.has(TOPICS) || !parsed.has(PARTITIONS), "--partition needs --topic");
        parsed.require(!parsed.has(PARTITIONS) || !parsed.all(PARTITIONS).isEmpty(), "--partition needs a number");
        var scope = new Reset.Scope(
                parsed.names(TOPICS).stream().distinct().toList(), new TreeSet<>(parsed.all(PARTITIONS)));
        return change(
                parsed,
                (client, outcome) -> new GroupChanges(client, ClientClock.REAL, outcome)
                        .reset(parsed.words().getFirst(), scope, targets.getFirst()));
    }

    private int list(Arguments parsed) throws IOException, InterruptedException {
        try (CommandClient client = connect(parsed)) {
            GroupListing listing = new GroupListing(client, ClientClock.REAL);
            List<GroupReport> groups = listing.all();
            Trends trends = Trends.of(listing, groups, ClientClock.REAL, !parsed.has(NO_WAIT));
            output.table(GroupReport.listTable(groups, trends));
            output.json(() -> GroupReport.listJson(groups, trends, new StatusJson(StatusProgram.commandLines(parsed))));
        }
        return ExitCode.OK;
    }

    private int describe(Arguments parsed, List<String> names) throws IOException, InterruptedException {
        try (CommandClient client = connect(parsed)) {
            GroupListing listing = new GroupListing(client, ClientClock.REAL);
            List<GroupReport> groups = listing.explain(names);
            for (GroupReport group : groups) {
                output.text(group == groups.getFirst() ? List.of() : List.of(""));
                output.text(List.of(group.title()), List.of(Highlight.of(Colour.CYAN, "^[^,]+")));
                output.table(group.partitionTable());
                if (!group.members().isEmpty()) {
                    output.text(List.of(""));
                    output.table(group.memberTable());
                }
                output.text(new StatusText(StatusProgram.commandLines(parsed))
                        .lines(group.judgement().findings()));
            }
            output.json(() -> GroupReport.detailsJson(groups, new StatusJson(StatusProgram.commandLines(parsed))));
        }
        return ExitCode.OK;
    }
}
