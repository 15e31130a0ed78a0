package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.letters.Choice;
import io.ottla.broker.letters.ClusterLink;
import io.ottla.broker.letters.ErrorGroups;
import io.ottla.broker.letters.LetterTopic;
import io.ottla.broker.letters.LetterWalk;
import io.ottla.broker.letters.RefusedException;
import io.ottla.broker.letters.Replay;
import io.ottla.broker.letters.ReplayReport;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Times;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.condition.Search;
import io.ottla.broker.text.condition.Where;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Highlight;
import io.ottla.broker.text.terminal.Table;
import java.io.IOException;
import java.io.PrintStream;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The commands {@code ottla dead-letters list} and {@code replay}. */
final class DeadLettersProgram extends ShortForm {
    private static final long PATIENCE_MS = 30_000;

    private static final Option<String> ERROR =
            Option.text("--error", "TEXT", "Only letters whose error or message has this text.");
    private static final Option<List<String>> SOURCE = Option.text(
                    "--source", "TOPIC", "Only letters of records from these topics.")
            .commaSeparated();
    private static final Option<String> GROUP =
            Option.text("--group", "NAME", "Only letters of this group or connector.");
    private static final Option<Long> SINCE = Option.of(
            "--since",
            "TIME",
            DeadLettersProgram::time,
            "Only letters from this time on, such as 2h or 'Jan 31 14:30'.");
    private static final Option<Long> UNTIL =
            Option.of("--until", "TIME", DeadLettersProgram::time, "Only letters before this time.");
    private static final Option<List<String>> WHERE = Option.text(
                    "--where",
                    "CONDITION",
                    "Only letters that meet a condition on JSON or headers, such as 'value.total > 100'.")
            .repeated();
    private static final List<Option<?>> CONDITIONS = List.of(ERROR, SOURCE, GROUP, SINCE, UNTIL, WHERE);

    private static final Option<String> TO = Option.text(
            "--to", "TOPIC", "Sends to this topic, such as a retry topic, so that other groups get nothing again.");
    private static final Option<Integer> RATE =
            Option.integer("--rate", "N", 1, Integer.MAX_VALUE, "At most N letters a second.");
    private static final Option<Integer> COUNT =
            Option.integer("--count", "N", 1, Integer.MAX_VALUE, "Ends after N letters.");
    private static final Option<Integer> REPLAYS_MAX = Option.integer(
            "--max-replays",
            "N",
            1,
            1_000_000,
            "Leaves a record that has failed again after N replays. By default, " + Replay.Routing.USUAL_REPLAYS_MAX
                    + ".");

    DeadLettersProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    private static long time(String text) {
        return Times.parse("", text, ZonedDateTime.now(ZoneId.systemDefault()));
    }

    @Override
    Usage usage(String name) {
        Usage list = step("Counts dead letters by their error.")
                .with(Option.words("[TOPIC...]", "By default, all topics with dlq, dlt or dead in their names."))
                .with(CONDITIONS);
        Usage replay = step(
                        "Sends the records of dead letters to their source again. A second run repeats nothing.",
                        "Any producer can forge a letter. So its source must be the topic after which the dead-letter"
                                + " topic is named, or one that you name with --source.",
                        "Example: ottla dead-letters replay dlq.of.jobs --group workers --rate 100")
                .with(Option.words("TOPIC", "The dead-letter topic."))
                .with(CONDITIONS)
                .with(TO, RATE, COUNT, REPLAYS_MAX, DRY_RUN.describedAs("Shows the targets, and sends nothing."));
        return steps("Lists and replays the dead letters of share groups, Spring Kafka and Kafka Connect.")
                .step("list", list)
                .step("replay", replay);
    }

    @Override
    int execute(Arguments parsed) throws IOException {
        Choice choice = choice(parsed);
        boolean lists = parsed.step().equals("list");
        if (!lists && parsed.words().size() != 1) {
            throw parsed.wrongUse("name exactly one dead-letter topic");
        }
        try (CommandClient client = connect(parsed)) {
            ClusterLink cluster = new ClusterLink(client, ClientClock.REAL, PATIENCE_MS);
            return lists ? list(parsed, cluster, client) : replay(parsed, cluster, choice);
        }
    }

    /** An empty variable in a script is refused, since it would choose all letters. */
    private static Choice choice(Arguments parsed) {
        for (Option<?> option : List.of(ERROR, GROUP, WHERE, TO)) {
            if (parsed.typed(option).stream().anyMatch(String::isBlank)) {
                throw parsed.wrongUse(option + " must not be empty");
            }
        }
        try {
            return new Choice(
                    parsed.valueOr(ERROR, ""),
                    parsed.valueOr(GROUP, ""),
                    Set.copyOf(parsed.names(SOURCE)),
                    parsed.valueOr(SINCE, Choice.ALL.sinceMs()),
                    parsed.valueOr(UNTIL, Choice.ALL.untilMs()),
                    Where.parseAll(parsed.all(WHERE)).map(Search::new));
        } catch (IllegalArgumentException wrong) {
            throw parsed.wrongUse(WHERE + ": " + wrong.getMessage());
        }
    }

    private int list(Arguments parsed, ClusterLink cluster, CommandClient client) throws IOException {
        List<String> names = parsed.words().isEmpty()
                ? Topics.ids(Topics.all(client)).keySet().stream()
                        .filter(LetterTopic::isUsualName)
                        .toList()
                : parsed.words();
        if (names.isEmpty()) {
            output.text(List.of("No topic has dlq, dlt or dead in its name. Name the topic that has the letters."));
        }
        List<JsonObject> results = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String name : names) {
            try {
                var walk = new LetterWalk(cluster, LetterTopic.find(cluster, name));
                ErrorGroups found = ErrorGroups.of(walk, choice(parsed));
                output.text(results.isEmpty() ? List.of() : List.of(""));
                show(name, found);
                results.add(found.toJson().put("name", name));
                problems.addAll(found.problems());
            } catch (RefusedException refusal) {
                problems.add(refusal.getMessage());
            }
        }
        output.json(() -> new JsonObject().put("topics", results, Function.identity()));
        problems.forEach(this::complain);
        return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void show(String name, ErrorGroups found) {
        long waiting =
                found.groups().stream().mapToLong(ErrorGroups.Group::waiting).sum();
        output.text(
                List.of(name + ": " + Words.some(waiting, "waiting letter")),
                List.of(Highlight.of(Colour.CYAN, "^[^:]+")));
        Table table = new Table("WAITING", "REPLAYED", "SOURCE", "GROUP", "NEWEST", "ERROR");
        for (ErrorGroups.Group each : found.groups()) {
            ErrorGroups.Cause cause = each.cause();
            String newest = each.newestMs() < 0 ? "-" : Times.shown(each.newestMs(), ZoneId.systemDefault());
            String error = orDash(cause.error()) + (each.message().isEmpty() ? "" : ": " + each.message());
            table.add(
                    Optional.empty(),
                    List.of(
                            each.waiting(),
                            each.replayed(),
                            orDash(cause.source()),
                            orDash(cause.group()),
                            newest,
                            error));
        }
        if (!found.groups().isEmpty()) {
            output.table(table);
        }
        showNotes(found.notes());
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    private int replay(Arguments parsed, ClusterLink cluster, Choice choice) throws IOException {
        LetterTopic topic = LetterTopic.find(cluster, parsed.words().getFirst());
        var routing = new Replay.Routing(
                parsed.value(TO),
                source -> choice.sources().contains(source) || topic.isNamedAfter(source),
                parsed.valueOr(REPLAYS_MAX, Replay.Routing.USUAL_REPLAYS_MAX));
        var limits = new Replay.Limits(
                parsed.value(COUNT).map(Integer::longValue).orElse(Replay.Limits.NONE.lettersMax()),
                parsed.valueOr(RATE, Replay.Limits.NONE.lettersPerSecond()));
        Replay replay = new Replay(new LetterWalk(cluster, topic), choice, routing, limits);
        ReplayReport plan = replay.plan();
        showTargets(plan);
        if (parsed.has(DRY_RUN) || plan.sentCount() == 0) {
            return conclude(parsed, plan, List.of());
        }
        ReplayReport done = new ReplayReport();
        try {
            replay.run(
                    done,
                    () -> output.progressBar()
                            .ifPresent(bar -> bar.show(
                                    done.sentCount(), plan.sentCount(), () -> Words.some(done.sentCount(), "letter"))));
            return conclude(parsed, done, List.of());
        } catch (IOException failure) {
            return conclude(
                    parsed,
                    done,
                    List.of(failure.getMessage() + ". Run the command again to go on: it repeats nothing"));
        }
    }

    private void showTargets(ReplayReport plan) {
        Table table = new Table("LETTERS", "SOURCE", "TARGET");
        plan.routes()
                .forEach((route, count) ->
                        table.add(Optional.empty(), List.of(count, orDash(route.source()), route.target())));
        if (plan.sentCount() > 0) {
            output.table(table);
        }
        showNotes(plan.notes());
    }

    private void showNotes(List<String> notes) {
        output.text(
                notes.stream().map(note -> "Note: " + note + ".").toList(),
                List.of(Highlight.of(Colour.YELLOW, "^Note:")));
    }

    private int conclude(Arguments parsed, ReplayReport report, List<String> failures) {
        String before = report.replayedBefore() == 0
                ? ""
                : " Skipped " + Words.some(report.replayedBefore(), "letter") + " that a replay has sent before.";
        output.text(List.of((parsed.has(DRY_RUN) ? "Would replay " : "Replayed ")
                + Words.some(report.sentCount(), "letter") + "." + before));
        if (report.sentCount() == 0
                && report.replayedBefore() == 0
                && report.left().isEmpty()
                && failures.isEmpty()
                && report.problems().isEmpty()) {
            output.text(
                    List.of("No waiting letter matches. 'ottla dead-letters list' shows their errors and sources."));
        }
        List<String> problems = Stream.of(
                        report.left().stream().map(DeadLettersProgram::lineOf).toList(), report.problems(), failures)
                .flatMap(List::stream)
                .toList();
        problems.forEach(this::complain);
        if (!report.left().isEmpty()) {
            complain("for --source, --to and --max-replays, see 'ottla dead-letters replay --help'");
        }
        output.json(() -> report.toJson().put("dryRun", parsed.has(DRY_RUN)));
        return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static String lineOf(ReplayReport.Left left) {
        return "left " + Words.some(left.count(), "letter") + ", the first at " + left.first() + ": " + left.reason()
                + (left.detail().isEmpty() ? "" : " (" + left.detail() + ")");
    }
}
