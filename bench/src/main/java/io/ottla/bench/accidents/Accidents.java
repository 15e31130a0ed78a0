package io.ottla.bench.accidents;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.accidents.Accident;
import io.ottla.compat.accidents.Operator;
import io.ottla.compat.accidents.Outcome;
import io.ottla.compat.accidents.ThreeNodes;
import io.ottla.compat.process.TargetKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Causes each accident once in a new cluster of each broker, and prints a row of a table for it. */
@Command(name = "bench/accidents", mixinStandardHelpOptions = true)
public final class Accidents implements Callable<Integer> {
    @Parameters(description = "all by default: ${COMPLETION-CANDIDATES}")
    private List<Accident> accidents = List.of(Accident.values());

    @Option(names = "--patience", description = "the seconds after which clients give up; ${DEFAULT-VALUE} by default")
    private int patienceSeconds = 60;

    @Option(names = "--status", description = "times nothing, but checks that 'ottla status' names each cause on Ottla")
    private boolean asksStatus;

    private Accidents() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Accidents()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (asksStatus) {
            return askStatus();
        }
        System.out.println("| accident | Ottla: pause | records missing | Kafka: pause | records missing |");
        System.out.println("|---|---|---|---|---|");
        for (Accident accident : accidents) {
            System.out.printf(
                    "| %s | %s | %s |%n",
                    accident.title(), measure(accident, TargetKind.OTTLA), measure(accident, TargetKind.REFERENCE));
        }
        return 0;
    }

    /** Returns 1 if an accident has failed. The answers of the command go to the standard error. */
    private int askStatus() throws Exception {
        System.out.println("| accident | ottla status |");
        System.out.println("|---|---|");
        int exitCode = 0;
        for (Accident accident : accidents) {
            Path folder = Files.createTempDirectory("ottla-bench");
            String cell;
            try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofSeconds(patienceSeconds))) {
                Operator operator = nodes.callOperator(answer -> System.err.println(accident + ": " + answer));
                cell = accident.happenTo(nodes).isPresent() ? String.join("; ", operator.steps()) : "not possible here";
            } catch (IllegalStateException | AssertionError | ExecutionException failure) {
                System.err.println(accident + " in " + folder + ": " + failure.getMessage());
                System.out.printf("| %s | a step failed |%n", accident.title());
                exitCode = 1;
                continue;
            }
            TemporaryFolders.delete(List.of(folder));
            System.out.printf("| %s | %s |%n", accident.title(), cell);
        }
        return exitCode;
    }

    private String measure(Accident accident, TargetKind kind) throws Exception {
        Path folder = Files.createTempDirectory("ottla-bench");
        String cells;
        try (ThreeNodes nodes = new ThreeNodes(kind, folder, Duration.ofSeconds(patienceSeconds))) {
            cells = accident.happenTo(nodes).map(this::cells).orElse("not possible here | ");
        } catch (IllegalStateException | AssertionError stuck) {
            System.err.println(accident + " in " + folder + ": " + stuck.getMessage());
            return "a step failed | ";
        }
        TemporaryFolders.delete(List.of(folder));
        return cells;
    }

    private String cells(Outcome outcome) {
        String pause = outcome.pause()
                .map(time -> time.toMillis() < 100
                        ? String.format(Locale.ROOT, "%.1f ms", time.toNanos() / 1e6)
                        : String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0))
                .orElse("over " + patienceSeconds + " s");
        return pause + " | " + outcome.missing();
    }
}
