package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.stream.Stream;

/** Runs the commands that {@link Completion} asks: in this process where it can, and otherwise by the launcher. */
record CompletionSource(CommandTable table) implements Completion.Ottla {

    @Override
    public List<String> linesOf(List<String> command) {
        String name = command.getFirst();
        // Without a step, 'topics --help' is the help of Kafka's tool.
        boolean isOfKafka = table.toolOf(name).isPresent() && command.get(1).startsWith("-");
        return table.programOf(name).isPresent() && !isOfKafka ? inThisProcess(command) : byLauncher(command);
    }

    private static List<String> inThisProcess(List<String> command) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Commands.run(
                command.toArray(String[]::new),
                new PrintStream(printed, true, UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, UTF_8));
        return printed.toString(UTF_8).lines().toList();
    }

    private static List<String> byLauncher(List<String> command) {
        Stream<String> launcher = Stream.of("sh", Command.launcher().toString());
        try {
            Process process = new ProcessBuilder(
                            Stream.concat(launcher, command.stream()).toList())
                    .redirectError(Redirect.DISCARD)
                    // Kafka's tools print their help to standard error.
                    .redirectErrorStream(command.contains("--help"))
                    .start();
            process.getOutputStream().close();
            return process.inputReader(UTF_8).lines().toList();
        } catch (IOException noLauncher) {
            return List.of();
        }
    }
}
