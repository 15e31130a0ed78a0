package io.ottla.bench.compare;

import io.ottla.compat.Installation;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program {@code bench/compare}, which measures Ottla and Kafka side by side. */
@Command(
        name = "bench/compare",
        mixinStandardHelpOptions = true,
        description = "Measures Ottla and Apache Kafka in turns, and writes a table of ratios and a chart.")
public final class Compare implements Callable<Integer> {
    @Option(names = "--quick", description = "a few cases, two short rounds: under 5 minutes")
    private boolean quick;

    @Option(names = "--all", description = "nearly all cases: over an hour (the default)")
    private boolean all;

    @Option(
            names = "--manual",
            description = "the cases of docs/performance.md: about 50 minutes, or over an hour with --former")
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

    @Option(names = "--trial", description = "shortens the cases, to see that they work. The figures mean nothing")
    private boolean trial;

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
        if (quick && all) {
            throw new IllegalArgumentException("give either --quick or --all, not both");
        }
        if (manual && (quick || all || !caseNames.isEmpty())) {
            throw new IllegalArgumentException("--manual has its own cases; leave out --quick, --all and --case");
        }
        List<Family> families = manual ? CaseTable.MANUAL : Selection.of(CaseTable.FAMILIES, quick, caseNames);
        if (list) {
            print(quick || manual || !caseNames.isEmpty() ? families : CaseTable.FAMILIES);
            return 0;
        }
        Scale scale = trial ? Scale.TRIAL : quick ? Scale.QUICK : Scale.ALL;
        if (quick) {
            families = List.of(Selection.together("A few of each", families, scale.rounds()));
        }
        String name = ZonedDateTime.now(ZoneId.systemDefault())
                        .format(DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmm", Locale.ROOT))
                + (trial ? "-trial" : quick ? "-quick" : "");
        Path target = Installation.root().resolve("bench/results").resolve(name);
        new Comparison(families, contestants(), scale.atMost(rounds), folder, target, System.out).run();
        return 0;
    }

    private List<Contestant> contestants() {
        Contestant kafka = Contestant.of(TargetKind.REFERENCE);
        Contestant ottla = Contestant.of(TargetKind.OTTLA);
        return former == null ? List.of(kafka, ottla) : List.of(kafka, Contestant.former(former), ottla);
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
