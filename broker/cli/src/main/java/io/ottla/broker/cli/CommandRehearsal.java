package io.ottla.broker.cli;

import io.ottla.broker.text.option.profile.Profiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Like a {@link Rehearsal}, but for the commands that ask a cluster. They ask a {@link RehearsalBroker}. */
public final class CommandRehearsal {
    private static final List<String> COMMANDS = List.of(
            "status",
            "status --json",
            "status --may-stop=1 --ignore=no-spare-controller",
            "topics create orders retention.ms=1d",
            "topics alter orders retention.ms=2d",
            "topics list",
            "topics describe orders",
            "groups list",
            "users list",
            "__names groups");

    private CommandRehearsal() {}

    /** Leaves its files in the temporary folder, which {@code bin/ottla} deletes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Rehearsal.endAfterTimeout();
        StandardOutputLogging.use();
        System.exit(rehearse(Files.createTempDirectory("ottla-rehearsal")) ? ExitCode.OK : ExitCode.FAILED);
    }

    /** Returns true if each command has got its answer. */
    static boolean rehearse(Path folder) throws IOException, InterruptedException {
        Process broker = startBroker(folder);
        try (BufferedReader lines = broker.inputReader()) {
            String file = lines.lines()
                    .filter(line -> line.startsWith(RehearsalBroker.READY))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the broker has ended before it was ready"))
                    .substring(RehearsalBroker.READY.length());
            List<String> ways = Files.readAllLines(Path.of(file));
            boolean areAnswered = true;
            for (String command : COMMANDS) {
                areAnswered &= run(command, ways.getFirst()) < ExitCode.WRONG_USE;
            }
            for (String way : ways) {
                areAnswered &= run("topics list", way) == ExitCode.OK;
            }
            return areAnswered && rehearseProfile(folder, ways.getFirst());
        } finally {
            broker.destroyForcibly().waitFor();
        }
    }

    private static boolean rehearseProfile(Path folder, String way) {
        System.setProperty(Profiles.PATH_PROPERTY, folder.resolve("profiles").toString());
        return run("profile add rehearsal", way) == ExitCode.OK
                && run("__complete o topics delete", "--profile=rehearsal") == ExitCode.OK
                && run("__complete -- topics create", "orders") == ExitCode.OK
                && run("__complete t", "help") == ExitCode.OK;
    }

    private static int run(String command, String way) {
        String[] words = Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(way.split("\t", -1)))
                .toArray(String[]::new);
        return Commands.run(words, System.out, System.err);
    }

    private static Process startBroker(Path folder) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:-UsePerfData",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-Djava.io.tmpdir=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        RehearsalBroker.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .start();
    }
}
