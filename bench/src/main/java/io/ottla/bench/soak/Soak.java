package io.ottla.bench.soak;

import io.ottla.bench.aged.AgedSize;
import io.ottla.bench.soak.check.Judgement;
import io.ottla.bench.soak.fault.FaultKind;
import io.ottla.bench.soak.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command. Its exit code is 0 if the run has passed, 1 if it has failed, and 2 for a wrong use. */
@Command(
        name = "bench/soak",
        description = "Runs three nodes with all features under faults, and checks what the clients saw.")
public final class Soak implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "lists the options")
    boolean help;

    @Option(names = "--time", description = "such as 90s, 20m or 2h; ${DEFAULT-VALUE} by default")
    private String time = "10m";

    @Option(names = "--seed", description = "draws the faults; a new one by default")
    private long seed = System.currentTimeMillis() / 1000;

    @Option(names = "--acks", description = "all, or 1 to see the checker find real losses")
    private String acks = "all";

    @Option(
            names = "--faults",
            split = ",",
            arity = "0..1",
            description = "none if it has no value; by default all: ${COMPLETION-CANDIDATES}")
    private List<FaultKind> faults = List.of(FaultKind.values());

    @Option(names = "--cores", description = "the cores that each node sees; ${DEFAULT-VALUE} by default")
    private int cores = Plan.USUAL_CORES;

    @Option(
            names = "--aged",
            paramLabel = "<size>",
            description = "begins with years of records on each node, such as 1g")
    private AgedSize aged;

    @Option(
            names = "--slowdown",
            description = "from 1 (the default) to 4; divides the load, and adds a rest after each fault")
    private int slowdown = 1;

    @Option(names = "--folder", description = "a new folder for the history and the logs; a temporary one by default")
    private Path folder;

    @Option(names = "--check", paramLabel = "<history>", description = "only checks the history of an earlier run")
    private Path history;

    private Soak() {}

    public static void main(String[] arguments) {
        System.exit(command().execute(arguments));
    }

    static CommandLine command() {
        return new CommandLine(new Soak())
                .registerConverter(AgedSize.class, AgedSize::parse)
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (history != null) {
            require(Files.isRegularFile(history), "--check names no file: " + history.toAbsolutePath());
            try {
                return check(history);
            } catch (IllegalArgumentException unreadable) {
                throw new ParameterException(spec.commandLine(), unreadable.getMessage(), unreadable);
            }
        }
        require(time.matches("[1-9]\\d{0,5}[smh]"), "--time needs a number and s, m or h, not " + time);
        require(Set.of("all", "1").contains(acks), "--acks needs all or 1, not " + acks);
        require(cores > 0, "--cores needs a positive number, not " + cores);
        require(slowdown >= 1 && slowdown <= 4, "--slowdown needs a number from 1 to 4, not " + slowdown);
        require(folder == null || !Files.exists(folder), "--folder exists already: " + folder);
        Path place = (folder == null ? Files.createTempDirectory("ottla-soak") : Files.createDirectories(folder))
                .toRealPath();
        // Read by soak-log4j2.xml.
        System.setProperty("soak.folder", place.toString());
        System.out.printf("Seed %d, for %s, in %s%n", seed, time, place);
        Plan plan =
                new Plan(Duration.parse("PT" + time), seed, acks, faults, cores, Optional.ofNullable(aged), slowdown);
        return check(SoakRun.run(plan, place, System.out));
    }

    private void require(boolean holds, String message) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private static int check(Path file) {
        Judgement judgement = Judgement.of(History.in(file));
        new Summary(History.in(file), judgement).print(System.out);
        return judgement.hasPassed() ? 0 : 1;
    }
}
