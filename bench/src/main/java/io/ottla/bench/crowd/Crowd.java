package io.ottla.bench.crowd;

import io.ottla.bench.turns.Figures;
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

/** Runs each case on a new cluster of each program, and prints a table. Exits with 1 if Ottla does a client harm. */
@Command(name = "bench/crowd", mixinStandardHelpOptions = true)
public final class Crowd implements Callable<Integer> {
    enum Case {
        RECONNECT,
        GROUPS
    }

    @Option(names = "--target", split = ",", description = "ottla, or ottla,reference")
    private List<TargetKind> targets = List.of(TargetKind.OTTLA);

    @Option(names = "--cases", split = ",", description = "reconnect, groups, or both by default")
    private List<Case> cases = List.of(Case.values());

    @Option(names = "--connections", description = "to all nodes together; ${DEFAULT-VALUE} by default")
    private int connections = 9_000;

    @Option(names = "--groups", description = "${DEFAULT-VALUE} by default")
    private int groups = 2_000;

    @Option(names = "--seconds", description = "of each warm-up and each steady load; ${DEFAULT-VALUE} by default")
    private int seconds = 15;

    private Crowd() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Crowd())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        boolean isHarmless = true;
        for (Case chosen : cases) {
            Figures figures = new Figures();
            for (TargetKind kind : targets) {
                isHarmless &= run(chosen, kind, figures) || kind != TargetKind.OTTLA;
            }
            System.out.println(figures.table());
        }
        return isHarmless ? 0 : 1;
    }

    private boolean run(Case chosen, TargetKind kind, Figures figures)
            throws IOException, ExecutionException, InterruptedException {
        Path folder = Files.createTempDirectory("ottla-bench");
        Duration pause = Duration.ofSeconds(seconds);
        Report report = (name, value) -> {
            figures.add(name, kind, value);
            System.err.printf("%s, %s: %.1f%n", kind, name, value);
        };
        boolean isHarmless = switch (chosen) {
            case RECONNECT -> new Reconnects(connections, pause, report).run(kind, folder);
            case GROUPS -> new CoordinatorLoss(groups, pause, report).run(kind, folder);
        };
        if (isHarmless || kind != TargetKind.OTTLA) {
            TemporaryFolders.delete(List.of(folder));
        } else {
            System.err.println("Clients were harmed. The nodes' logs are in " + folder);
        }
        return isHarmless;
    }
}
