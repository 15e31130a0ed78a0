package io.ottla.bench.greedy;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints a row for each {@link CostlyCase} and broker. Exits with 1 if Ottla ends, fails a write or misses the goal. */
@Command(name = "bench/greedy", mixinStandardHelpOptions = true)
public final class Greedy implements Callable<Integer> {
    private static final long P99_GOAL_MS = 1_000;
    private static final Duration WARM_UP = Duration.ofSeconds(5);

    @Option(names = "--target", split = ",", description = "ottla, or ottla,reference")
    private List<TargetKind> targets = List.of(TargetKind.OTTLA);

    @Option(names = "--cases", split = ",", description = "names from the first column; all by default")
    private List<String> chosen = List.of();

    @Option(names = "--seconds", description = "of each case; ${DEFAULT-VALUE} by default")
    private int seconds = 4;

    @Option(names = "--groups", description = "at most this many. Kafka gets as many as Ottla has taken before it")
    private int groups = 500_000;

    private Greedy() {}

    public static void main(String[] arguments) {
        // A frozen node would outlive Ctrl-C.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        System.exit(new CommandLine(new Greedy())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        boolean meetsGoal = true;
        for (TargetKind kind : targets) {
            Path folder = Files.createTempDirectory("ottla-bench");
            try (FullNode node = new FullNode(kind, folder)) {
                groups = node.start(groups);
                System.out.printf("%n%s with %,d groups%n%n", kind, groups);
                meetsGoal &= measure(node) || kind != TargetKind.OTTLA;
            } finally {
                TemporaryFolders.delete(List.of(folder));
            }
        }
        return meetsGoal ? 0 : 1;
    }

    private boolean measure(FullNode node) throws IOException, InterruptedException {
        System.out.println("| case | responses | largest, KB | disconnected | failed writes | p99, ms | slowest, ms |");
        System.out.println("|---|---:|---:|---:|---:|---:|---:|");
        boolean meetsGoal = true;
        try (Neighbour neighbour = new Neighbour(node)) {
            neighbour.writeFor(WARM_UP);
            for (CostlyCase costly : CostlyCase.all(node)) {
                if (chosen.isEmpty() || chosen.contains(costly.name())) {
                    meetsGoal &= print(costly, Onslaught.run(costly, node, neighbour, Duration.ofSeconds(seconds)));
                }
                if (!node.target().isRunning()) {
                    System.out.println("The node has ended.");
                    return false;
                }
            }
        }
        return meetsGoal;
    }

    /** Returns true if the case meets the goal. */
    private static boolean print(CostlyCase costly, Onslaught.Outcome outcome) {
        long p99Ms = outcome.writes().latenciesMs().getValueAtPercentile(99);
        System.out.printf(
                "| %s | %d | %d | %d | %d | %d | %d |%n",
                costly.name(),
                outcome.responses(),
                outcome.largestBytes() / 1_000,
                outcome.disconnected(),
                outcome.writes().failures().size(),
                p99Ms,
                outcome.writes().latenciesMs().getMaxValue());
        return p99Ms < P99_GOAL_MS && outcome.writes().failures().isEmpty();
    }
}
