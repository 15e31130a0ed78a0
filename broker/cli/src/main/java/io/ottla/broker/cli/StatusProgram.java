package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.Surveyor;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Level;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.print.StatusJson;
import io.ottla.broker.status.print.StatusText;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.status.rule.StopCheck;
import io.ottla.broker.status.survey.Survey;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Highlight;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The command {@code ottla status}: tells how a cluster is, or if some nodes may stop. */
final class StatusProgram extends ClientCommand {
    private static final Option<Boolean> WATCH =
            Option.flag("--watch", "Looks every 2 s, and prints again when the findings change.");
    private static final Option<List<Kind>> IGNORE = Option.of(
                    "--ignore", "KIND", StatusProgram::kind, "Leaves out these findings, separated by commas.")
            .commaSeparated();
    private static final Option<List<Integer>> MAY_STOP = Option.integer(
                    "--may-stop",
                    "ID",
                    "Tells if these nodes, separated by commas, can stop together without an outage.")
            .commaSeparated();
    private static final Option<List<String>> MAY_STOP_RACK = Option.text(
                    "--may-stop-rack", "NAME", "Like --may-stop, for all nodes with this broker.rack.")
            .repeated();
    private static final Option<Boolean> WAIT = Option.flag("--wait", "With --may-stop: waits until they can.");

    /** The options that printed commands repeat. They may come from a profile. */
    private static final List<Option<?>> CONNECTION = List.of(SERVERS, COMMAND_CONFIG);

    // The exit codes are those of Nagios and the monitors that follow it.
    private static final int WARNING = 1;
    private static final int BAD = 2;
    private static final int UNKNOWN = 3;

    private static final long WATCH_PAUSE_MS = 2_000;
    private static final long WAIT_PAUSE_MS = 500;

    private static final List<Highlight> HIGHLIGHTS = List.of(
            Highlight.of(Colour.RED, "^" + Level.BAD + " \\S+"),
            Highlight.of(Colour.YELLOW, "^" + Level.WARNING + " \\S+|^Not seen:"),
            Highlight.of(Colour.CYAN, "^" + Level.NOTE + " \\S+"),
            Highlight.of(Colour.BOLD, "^    ottla .*"),
            Highlight.of(Colour.FAINT, "^  See: .*"));

    StatusProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return client(
                        "Tells how a cluster is: each problem with its cause and its remedy.",
                        "Changes nothing. Works on Kafka, too.")
                .footer(
                        "%nExit codes: 0 all is well, 1 warnings, 2 bad, or a wrong option, 3 no response.",
                        "With --may-stop: 0 yes, 1 no, 2 wrong option, 3 no response or too few rights.")
                .with(WATCH, IGNORE, MAY_STOP, MAY_STOP_RACK, WAIT);
    }

    private static Kind kind(String id) {
        return Kind.withId(id)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + id + "' is not the kind of a finding, such as " + Kind.SINGLE_REPLICA.id()));
    }

    /** Writes commands with the address and the login that the user has given. */
    static CommandLines commandLines(Arguments parsed) {
        List<String> words = new ArrayList<>();
        for (Option<?> option : CONNECTION) {
            if (parsed.has(option)) {
                words.add(option.toString());
                words.add(String.join(",", parsed.typed(option)));
            }
        }
        return new CommandLines(words);
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return false;
    }

    @Override
    int execute(Arguments parsed) throws InterruptedException {
        var nodes = new StopCheck.Nodes(parsed.all(MAY_STOP), parsed.all(MAY_STOP_RACK));
        boolean isStop = parsed.has(MAY_STOP) || parsed.has(MAY_STOP_RACK);
        if (parsed.has(isStop ? WATCH : WAIT)) {
            throw parsed.wrongUse(
                    isStop ? MAY_STOP + " takes " + WAIT + ", and not " + WATCH : WAIT + " needs " + MAY_STOP);
        }
        if (isStop && nodes.ids().isEmpty() && nodes.racks().isEmpty()) {
            throw parsed.wrongUse(MAY_STOP + " needs the id of a node");
        }
        Run run = new Run(parsed);
        try {
            if (isStop) {
                return run.mayStop(nodes, parsed.has(WAIT));
            }
            return parsed.has(WATCH) ? run.watch() : run.once();
        } catch (IOException e) {
            output.json(() -> isStop
                    ? unanswered(e)
                            .putKnown(
                                    "node",
                                    nodes.ids().stream().min(Integer::compare).orElse(-1))
                            .put("mayStop", false)
                    : unanswered(e));
            return fail(UNKNOWN, e.getMessage());
        }
    }

    /** Keeps a program from going on with the last level that it has read. */
    private static JsonObject unanswered(IOException failure) {
        return new JsonObject()
                .put("level", "unknown")
                .put("verdict", failure.getMessage())
                .put("time", ClientClock.REAL.nowMs())
                .putTexts("findings", List.of());
    }

    /** One run of the command. It remembers what it has last told, so that a loop prints only news. */
    private final class Run {
        private final Surveyor surveyor;
        private final Set<Kind> ignored;
        private final StatusText text;
        private final StatusJson json;
        private List<?> lastTold = List.of();

        Run(Arguments parsed) {
            surveyor = new Surveyor(security(parsed), addresses(parsed));
            ignored = Set.copyOf(parsed.all(IGNORE));
            text = new StatusText(commandLines(parsed));
            json = new StatusJson(commandLines(parsed));
        }

        private Status status() throws IOException, InterruptedException {
            return Status.of(surveyor.survey(Survey.Purpose.STATUS)).without(ignored);
        }

        int once() throws IOException, InterruptedException {
            Status status = status();
            print(text.lines(status), colourOf(status));
            output.json(() -> json.of(status));
            return switch (status.level()) {
                case GOOD, NOTE -> ExitCode.OK;
                case WARNING -> WARNING;
                case BAD -> BAD;
            };
        }

        /** Ends when nobody reads the output any more. */
        int watch() throws InterruptedException {
            while (!out.checkError()) {
                try {
                    follow(status());
                } catch (IOException e) {
                    output.json(() -> unanswered(e));
                    complainOnce(e);
                }
                ClientClock.REAL.sleep(WATCH_PAUSE_MS);
            }
            return ExitCode.OK;
        }

        private void follow(Status status) {
            output.json(() -> json.of(status));
            if (isNews(gist(status.findings(), status.state().gaps())) && !output.isJson()) {
                List<String> lines = text.lines(status);
                print(lines, colourOf(status));
                // The verdict also comes last, where a small terminal still shows it.
                Instant time = Instant.ofEpochMilli(status.state().takenAtMs()).truncatedTo(ChronoUnit.SECONDS);
                output.text(
                        List.of("", "--- " + time + " " + lines.getFirst(), ""),
                        List.of(Highlight.of(colourOf(status), ".+")));
            }
        }

        int mayStop(StopCheck.Nodes nodes, boolean waits) throws IOException, InterruptedException {
            // A wrong address or login fails at once. Later, brokers may be silent because they restart.
            for (ClusterState state = surveyor.survey(Survey.Purpose.STOP); ; state = nextState()) {
                Optional<String> lack = nodes.lackIn(state);
                if (lack.isPresent()) {
                    return fail(ExitCode.WRONG_USE, lack.get());
                }
                StopCheck check = StopCheck.of(state, nodes, ignored);
                if (!waits || !check.isWorthWaiting()) {
                    return tell(check);
                }
                if (isNews(gist(check.obstacles(), check.gaps()))) {
                    Finding first = check.obstacles().getFirst();
                    say("Waiting: " + first.sentence() + ". " + first.cause());
                }
            }
        }

        /** Asks until a broker answers. */
        private ClusterState nextState() throws InterruptedException {
            while (true) {
                ClientClock.REAL.sleep(WAIT_PAUSE_MS);
                try {
                    return surveyor.survey(Survey.Purpose.STOP);
                } catch (IOException e) {
                    complainOnce(e);
                }
            }
        }

        private int tell(StopCheck check) {
            print(
                    text.lines(check),
                    switch (check.answer()) {
                        case YES -> Colour.GREEN;
                        case NO -> Colour.RED;
                        case UNKNOWN -> Colour.YELLOW;
                    });
            output.json(() -> json.of(check));
            return switch (check.answer()) {
                case YES -> ExitCode.OK;
                case NO -> ExitCode.FAILED;
                case UNKNOWN -> UNKNOWN;
            };
        }

        /** The first line is the verdict. */
        private void print(List<String> lines, Colour verdict) {
            output.text(lines.subList(0, 1), List.of(Highlight.of(verdict, ".+")));
            output.text(lines.subList(1, lines.size()), HIGHLIGHTS);
        }

        private static Colour colourOf(Status status) {
            return switch (status.level()) {
                case GOOD, NOTE -> Colour.GREEN;
                case WARNING -> Colour.YELLOW;
                case BAD -> Colour.RED;
            };
        }

        private void complainOnce(IOException failure) {
            if (isNews(List.of(IOException.class))) {
                complain(failure.getMessage());
            }
        }

        private boolean isNews(List<?> gist) {
            boolean isNews = !gist.equals(lastTold);
            lastTold = gist;
            return isNews;
        }

        /** Leaves out the sentences, whose numbers change all the time. */
        private static List<?> gist(List<Finding> findings, List<Gap> gaps) {
            return List.of(
                    findings.stream()
                            .map(one -> List.of(one.kind(), one.subject()))
                            .toList(),
                    gaps.stream().map(Gap::part).distinct().toList());
        }
    }
}
