package io.ottla.bench.compare;

import io.ottla.compat.Installation;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The program {@code bench/compare}, which measures Ottla and Kafka side by side. */
@Command(
        name = "bench/compare",
        mixinStandardHelpOptions = true,
        description = "Measures Ottla and Apache Kafka in turns, and writes a table of ratios and a chart.")
public final class Compare implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--quick", description = "a few cases, two short rounds: under 5 minutes")
    private boolean quick;

    @Option(names = "--all", description = "nearly all cases: over an hour (the default)")
    private boolean all;

    @Option(
            names = "--manual",
            description = "the cases of docs/performance.md: about an hour, or 100 minutes with --former")
    private boolean manual;

    @Option(
            names = "--case",
            description = "only cases with this text in their name or in their family's name; may be repeated")
    private List<String> caseNames = List.of();

    @Option(
            names = "--former",
            paramLabel = "FOLDER",
            description = "another installation of Ottla, or a checkout that is built, which takes turns too")
    private Path former;

    @Option(names = "--ottla", paramLabel = "FOLDER", description = "the Ottla to measure, instead of this checkout's")
    private Path ottla;

    @Option(names = "--targets", split = ",", description = "only these of kafka, former and ottla")
    private List<String> targets = List.of();

    @Option(
            names = "--cores",
            split = ",",
            description = "the cores that the brokers' JVMs see. With a list, such as 2,64, a case runs with each")
    private List<Integer> cores = List.of();

    @Option(names = "--warm-up", description = "seconds of warming up, instead of a case's own")
    private Double warmUp;

    @Option(names = "--seconds", description = "seconds of a measurement, instead of a case's own")
    private Double seconds;

    @Option(
            names = "--rate",
            description =
                    "MB/s of \"given rate\", and the first that \"highest rate\" tries; ${DEFAULT-VALUE} by default")
    private double rate = Choices.USUAL.megabytesPerSecond();

    @Option(
            names = "--profile",
            paramLabel = "FOLDER",
            description = "writes profiles of a node there: for \"given rate\", \"idle node\" and production at a rate")
    private Path profiles;

    @Option(
            names = "--size",
            description = "GB of each old topic in the cases \"history\"; ${DEFAULT-VALUE} by default")
    private double size = Choices.USUAL.history().gigabytes();

    @Option(names = "--limit-writes", description = "in the cases \"history\", also limits fsyncs and direct writes")
    private boolean limitWrites;

    @Option(names = "--rough", description = "neither measures the limits nor fills free memory, which saves a minute")
    private boolean rough;

    @Option(names = "--trial", description = "shortens the cases, to see that they work. The figures mean nothing")
    private boolean trial;

    @Option(names = "--defaults", description = "ottla.defaults: kafka (the default), or ottla, which waits for fsyncs")
    private String defaults = "kafka";

    /** The script has chosen the client's jar by this option. */
    @Option(names = "--older-client", description = "uses Java's client 3.6.1, in the cases \"OpenMessaging\"")
    private boolean hasOlderClient;

    @Option(names = "--rounds", description = "the largest number of rounds")
    private int rounds = Integer.MAX_VALUE;

    @Option(names = "--folder", description = "the folder for the brokers' data")
    private Path folder = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(names = "--list", description = "list the cases and exit")
    private boolean list;

    private Compare() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Compare()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(!(quick && all), "give either --quick or --all, not both");
        require(
                !(manual && (quick || all || !caseNames.isEmpty())),
                "--manual has its own cases; leave out --quick, --all and --case");
        require(cores.stream().allMatch(count -> count > 0), "--cores needs positive numbers");
        require(List.of("kafka", "ottla").contains(defaults), "--defaults takes kafka or ottla");
        require(
                !hasOlderClient
                        || (!caseNames.isEmpty() && caseNames.stream().allMatch(name -> name.contains("OpenMess"))),
                "--older-client needs --case, with names that contain OpenMess");
        System.setProperty(OttlaProcess.DEFAULTS_PROPERTY, defaults);
        List<Family> families = manual ? CaseTable.MANUAL : Selection.of(CaseTable.FAMILIES, quick, caseNames);
        if (list) {
            print(quick || manual || !caseNames.isEmpty() ? families : CaseTable.FAMILIES);
            return 0;
        }
        Scale scale = trial ? Scale.TRIAL : quick ? Scale.QUICK : Scale.ALL;
        if (quick) {
            families = List.of(Selection.together("A few of each", families, scale.rounds()));
        }
        List<Cores> seen = cores.isEmpty()
                ? List.of(Cores.REAL)
                : cores.stream().distinct().map(Cores::of).toList();
        families = families.stream()
                .flatMap(family -> family.seeing(seen).stream())
                .toList();
        String name = ZonedDateTime.now(ZoneId.systemDefault())
                        .format(DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmm", Locale.ROOT))
                + (trial ? "-trial" : quick ? "-quick" : "")
                + (hasOlderClient ? "-older-client" : "");
        Path target = Installation.root().resolve("bench/results").resolve(name);
        new Comparison(families, contestants(), scale.atMost(rounds).with(choices()), folder, target, System.out).run();
        return 0;
    }

    private Choices choices() {
        require(warmUp == null || warmUp >= 0, "--warm-up needs 0 or more");
        require(seconds == null || seconds >= 0.1, "--seconds needs 0.1 or more");
        require(rate >= RateSearch.LOWEST_RATE, "--rate needs 1 or more");
        require(size >= 0.1, "--size needs 0.1 or more");
        return new Choices(
                Optional.ofNullable(warmUp).map(Scale::duration),
                Optional.ofNullable(seconds).map(Scale::duration),
                rate,
                Optional.ofNullable(profiles),
                rough,
                new Choices.History(size, limitWrites));
    }

    private List<Contestant> contestants() {
        Map<String, Contestant> byName = new LinkedHashMap<>();
        byName.put("kafka", Contestant.of(TargetKind.REFERENCE));
        if (former != null) {
            byName.put("former", Contestant.former(former));
        }
        byName.put("ottla", ottla == null ? Contestant.of(TargetKind.OTTLA) : Contestant.installed(Role.OTTLA, ottla));
        require(byName.keySet().containsAll(targets), "--targets takes kafka, ottla, and with --former also former");
        if (!targets.isEmpty()) {
            byName.keySet().retainAll(targets);
        }
        return List.copyOf(byName.values());
    }

    private void require(boolean holds, String message) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private static void print(List<Family> families) {
        for (Family family : families) {
            System.out.println(family.name());
            for (Case one : family.cases()) {
                System.out.println("  " + one.name() + (one.when() == Case.When.BY_NAME ? " (only with --case)" : ""));
            }
        }
    }
}
