package io.ottla.bench.volume;

import io.ottla.bench.aged.AgedSize;
import io.ottla.bench.aged.AgedTopics;
import io.ottla.bench.volume.Report.Unit;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command. Its exit code is 0 if Ottla has met all goals, 1 if it has missed one, and 2 for a wrong use. */
@Command(
        name = "bench/volume",
        description = "Measures what absences, repairs, starts and retention cost on an aged cluster.")
public final class Volume implements Callable<Integer> {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "lists the options")
    boolean help;

    @Option(names = "--size", required = true, description = "the records on each node, such as 300m or 10g")
    private AgedSize size;

    @Option(names = "--cases", split = ",", description = "all by default: ${COMPLETION-CANDIDATES}")
    private List<Case> cases = List.of(Case.values());

    @Option(names = "--sparse", description = "instead of the cases: one node whose logs are sparse files")
    private boolean isSparse;

    @Option(names = "--rounds", description = "of --sparse; ${DEFAULT-VALUE} by default")
    private int rounds = 3;

    @Option(names = "--target", split = ",", description = "ottla (the default), reference for Kafka, or both")
    private List<TargetKind> targets = List.of(TargetKind.OTTLA);

    @Option(names = "--seed", description = "draws the records; ${DEFAULT-VALUE} by default")
    private long seed = 1;

    @Option(names = "--patience", description = "the seconds after which a wait fails; ${DEFAULT-VALUE} by default")
    private int patienceSeconds = 240;

    @Option(
            names = "--folder",
            description = "gets a new folder for the disks and the logs; ${DEFAULT-VALUE} by default")
    private Path parent = Path.of(System.getProperty("java.io.tmpdir"));

    private Volume() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Volume())
                .registerConverter(AgedSize.class, AgedSize::parse)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        long neededBytes = isSparse ? SparseNode.diskBytes(size) : AgedNodes.IDS.size() * size.diskBytes();
        if (Files.getFileStore(Files.createDirectories(parent)).getUsableSpace() < neededBytes) {
            return refuse("needs " + Unit.BYTES.show(neededBytes) + " of room in " + parent);
        }
        if (rounds < 1) {
            return refuse("needs at least 1 round, not " + rounds);
        }
        if (!isSparse && !AgedNodes.arePossible()) {
            return refuse(AgedNodes.NEEDS);
        }
        Path folder = Files.createTempDirectory(parent, "ottla-volume").toRealPath();
        System.out.printf("Seed %d, in %s%n%n%s%n", seed, folder, Report.HEAD);
        boolean hasMissed = false;
        for (TargetKind kind : targets) {
            Report report = new Report(kind, System.out);
            Patience patience = new Patience(Duration.ofSeconds(patienceSeconds));
            if (isSparse) {
                runSparse(kind, folder.resolve(kind.name()), patience, report);
            } else {
                runCases(kind, folder.resolve(kind.name()), patience, report);
            }
            hasMissed |= kind == TargetKind.OTTLA && !report.missed().isEmpty();
        }
        return hasMissed ? 1 : 0;
    }

    private void runCases(TargetKind kind, Path folder, Patience patience, Report report)
            throws IOException, InterruptedException {
        AgedTopics topics = new AgedTopics(size, seed, System.currentTimeMillis());
        try (AgedNodes nodes = new AgedNodes(kind, folder, topics, patience)) {
            new VolumeRun(nodes, report)
                    .run(cases.stream().filter(each -> each.appliesTo(kind)).toList());
        }
    }

    private void runSparse(TargetKind kind, Path folder, Patience patience, Report report)
            throws IOException, InterruptedException {
        report.begin("SPARSE");
        try (SparseNode node = new SparseNode(kind, folder, size)) {
            new SparseRun(node, patience).run(rounds, report);
        }
    }

    private static int refuse(String reason) {
        System.err.println("bench/volume " + reason);
        return CommandLine.ExitCode.USAGE;
    }
}
