package io.ottla.bench.turns;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Measures Ottla and Kafka in turns, each with an empty folder, and prints a table at the end. */
public final class Turns {
    /** Three, so that the median ignores one disturbed turn. */
    private static final int ROUNDS = 3;

    /** The measurements on one broker, which the turn starts and stops. */
    public interface Turn {
        void run(TargetKind kind, Path folder, Figures figures) throws IOException, InterruptedException;
    }

    private Turns() {}

    /** @param arguments the brokers in the order of their turns ({@code OTTLA}, {@code REFERENCE}), or none for both */
    public static void run(String[] arguments, Turn turn) throws IOException, InterruptedException {
        List<TargetKind> kinds = arguments.length == 0
                ? List.of(TargetKind.values())
                : Stream.of(arguments).map(TargetKind::valueOf).toList();
        Figures figures = new Figures();
        for (int round = 0; round < ROUNDS; round++) {
            for (TargetKind kind : kinds) {
                Path folder = Files.createTempDirectory("ottla-bench");
                // If the turn fails, its folder stays for inspection.
                turn.run(kind, folder, figures);
                TemporaryFolders.delete(List.of(folder));
                System.err.println("after a turn of " + kind + ":\n" + figures.table());
            }
        }
        System.out.print(figures.table());
    }
}
