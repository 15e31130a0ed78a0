package io.ottla.broker.cli;

import io.ottla.broker.cli.mirror.MirrorCluster;
import io.ottla.broker.cli.mirror.MirrorReverse;
import io.ottla.broker.cli.mirror.MirrorStart;
import io.ottla.broker.cli.mirror.MirrorStatus;
import io.ottla.broker.cli.mirror.Promotion;
import io.ottla.broker.mirror.report.MirrorPlan;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.text.ShellWord;
import io.ottla.broker.text.Times;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands {@code ottla mirror start}, {@code status}, {@code promote} and {@code reverse}. */
final class MirrorProgram extends ClientCommand {
    private static final long QUIET_SECONDS = 10;

    private static final Option<String> SOURCE =
            Option.argument("NAME", String.class, "The source's name in the brokers' settings.");
    private static final Option<String> TOPICS =
            CopyOptions.pattern("--topics", "A regular expression for whole names of topics, such as 'orders.*'.");
    private static final Option<String> GROUPS =
            CopyOptions.pattern("--groups", "The groups whose offsets are copied; all by default.");
    private static final Option<Boolean> ACLS =
            Option.flag("--acls", "Also copies the ACLs of these topics, of groups and of transactional ids.");
    private static final Option<Long> THROTTLE = CopyOptions.throttle("Limits each broker's copying");
    private static final Option<Boolean> DRY_RUN = CopyOptions.DRY_RUN;
    private static final Option<List<String>> TOPIC = Option.text(
                    "--topic", "NAME", "Topics, separated by commas; all of the source by default.")
            .commaSeparated();
    private static final Option<Long> QUIET = Option.of(
            "--quiet-seconds",
            "SECONDS",
            MirrorProgram::seconds,
            "How long the source must get no records, in seconds or with a unit; " + QUIET_SECONDS + " by default.");
    private static final Option<Boolean> NOW =
            Option.flag("--now", "After a disaster: does not wait, and says what is lost.");
    private static final Option<Boolean> PREPARE =
            Option.flag("--prepare", "Only makes producers retry in place of an error, so that they can move first.");
    private static final Option<Boolean> CANCEL = Option.flag("--cancel", "Takes back a promotion that has not ended.");

    /** Such a command reaches to the end of its line. */
    private static final Pattern ADVISED = Pattern.compile("[Rr]un: ottla (mirror|configs) ");

    MirrorProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        Usage start = choosing("Checks the source, and lets the brokers copy its topics. Replaces an earlier choice.");
        Usage promote = client(
                        "Makes mirrors ordinary topics, once they have all records, offsets and settings. After Ctrl-C, the same command goes on.")
                .with(SOURCE.required(), TOPIC, QUIET, CopyOptions.ACCEPT, NOW, PREPARE, CANCEL)
                .with(DRY_RUN.describedAs(
                        "Only lists what has arrived and what is missing; with --now, what would be lost."));
        Usage reverse = choosing(
                "Run at the old site after a promotion: makes its topics mirrors of the new site. Keeps the records that both have, and saves the others for 'ottla salvage'.");
        return new Usage(
                        "Copies topics from another cluster, at the same offsets. Each broker's settings name it, by ottla.mirror.NAME.bootstrap.servers.")
                .step("start", start)
                .step(
                        "status",
                        client("Shows the lag and the faults of each topic.").with(SOURCE))
                .step("promote", promote)
                .step("reverse", reverse);
    }

    private static Usage choosing(String description) {
        return client(description).with(SOURCE.required(), TOPICS.required(), GROUPS, ACLS, THROTTLE, DRY_RUN);
    }

    private static Long seconds(String text) {
        return text.matches("\\d{1,6}") ? Long.parseLong(text) : Math.ceilDiv(Times.durationMs(text), 1_000);
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        Optional<String> source = parsed.value(SOURCE).map(name -> name.toLowerCase(Locale.ROOT));
        Consumer<String> say = line -> say(addressed(line, parsed));
        try (var connections = connect(parsed)) {
            MirrorCluster cluster = new MirrorCluster(connections, ClientClock.REAL);
            switch (parsed.step()) {
                case "start" -> start(new MirrorStart(cluster, source.orElseThrow(), say), parsed);
                case "reverse" -> reverse(new MirrorReverse(cluster, source.orElseThrow(), say), parsed);
                case "promote" -> {
                    Set<String> topics = new TreeSet<>(parsed.names(TOPIC));
                    var order = new Promotion.Order(source.orElseThrow(), topics, CopyOptions.accepted(parsed));
                    promote(new Promotion(cluster, order, say), parsed);
                }
                default -> {
                    MirrorStatus status = MirrorStatus.of(cluster, source);
                    output.text(status.lines().stream()
                            .map(line -> addressed(line, parsed))
                            .toList());
                    output.json(status::toJson);
                }
            }
        }
        return ExitCode.OK;
    }

    /** Gives an advised command the address and the login of this one. It would go to localhost:9092, which may be the source. */
    private static String addressed(String line, Arguments parsed) {
        if (!ADVISED.matcher(line).find()) {
            return line;
        }
        Stream<String> options =
                StatusProgram.commandLines(parsed).connection().stream().map(ShellWord::of);
        return Stream.concat(Stream.of(line), options).collect(Collectors.joining(" "));
    }

    private void start(MirrorStart start, Arguments parsed) throws IOException, InterruptedException {
        MirrorPlan plan = start.run(choice(parsed), parsed.has(DRY_RUN));
        output.json(plan::toJson);
    }

    private void reverse(MirrorReverse reverse, Arguments parsed) throws IOException, InterruptedException {
        JsonObject result = reverse.run(choice(parsed), parsed.has(DRY_RUN));
        output.json(() -> result);
    }

    private static MirrorChoice choice(Arguments parsed) {
        return new MirrorChoice(
                parsed.value(TOPICS),
                parsed.valueOr(GROUPS, MirrorChoice.ALL_GROUPS),
                parsed.has(ACLS),
                parsed.value(THROTTLE).stream().mapToLong(Long::longValue).findFirst(),
                Optional.empty());
    }

    private void promote(Promotion promotion, Arguments parsed) throws IOException, InterruptedException {
        parsed.require(
                Stream.of(NOW, PREPARE, CANCEL, QUIET).filter(parsed::has).count() <= 1,
                "give only one of " + NOW + ", " + PREPARE + ", " + CANCEL + ", " + QUIET);
        if (parsed.has(DRY_RUN)) {
            rehearse(promotion, parsed);
        } else if (parsed.has(NOW)) {
            promotion.now();
        } else if (parsed.has(PREPARE)) {
            promotion.prepare();
        } else if (parsed.has(CANCEL)) {
            promotion.cancel();
        } else {
            promotion.planned(parsed.valueOr(QUIET, QUIET_SECONDS) * 1000);
        }
        output.json(promotion::toJson);
    }

    private static void rehearse(Promotion promotion, Arguments parsed) throws IOException, InterruptedException {
        if (parsed.has(NOW)) {
            promotion.rehearseNow();
        } else if (parsed.has(CANCEL)) {
            promotion.rehearseCancel();
        } else {
            promotion.rehearse();
        }
    }
}
