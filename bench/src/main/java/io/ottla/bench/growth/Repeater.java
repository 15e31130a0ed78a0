package io.ottla.bench.growth;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * The main class of a {@link WarmJvm}. Each line of its input has a main class, a file for the standard input, and the
 * arguments, with tabs between them. After each run, it prints {@link #END} and the exit code to standard error.
 */
public final class Repeater {
    static final String COMMANDS = "io.ottla.broker.cli.Commands";
    static final String END = "the run has ended with ";

    private Repeater() {}

    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.split("\t", -1);
            try (InputStream input = Files.newInputStream(Path.of(words[1]))) {
                System.setIn(input);
                int exitCode = run(Class.forName(words[0]), Arrays.copyOfRange(words, 2, words.length));
                System.out.flush();
                System.err.println(System.lineSeparator() + END + exitCode);
            }
        }
    }

    private static int run(Class<?> main, String[] arguments) throws ReflectiveOperationException {
        if (main.getName().equals(COMMANDS)) {
            // Its main method would end the JVM.
            Method run = main.getDeclaredMethod("run", String[].class, PrintStream.class, PrintStream.class);
            run.setAccessible(true);
            return (int) run.invoke(null, arguments, System.out, System.err);
        }
        AtomicInteger exitCode = new AtomicInteger();
        if (main.getName().startsWith("org.apache.kafka.")) {
            Exit.setExitProcedure((code, message) -> exitCode.set(code));
        }
        main.getMethod("main", String[].class).invoke(null, (Object) arguments);
        return exitCode.get();
    }
}
