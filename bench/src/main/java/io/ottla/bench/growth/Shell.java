package io.ottla.bench.growth;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs the commands of {@code bin/ottla} in warm JVMs. A line has no quotes, so each space ends an argument. */
final class Shell implements AutoCloseable {
    static final Path NO_INPUT = Path.of("/dev/null");

    private final WarmJvm own;
    private final WarmJvm tools;

    Shell(Path folder) throws IOException {
        own = new WarmJvm(folder.resolve("own.out"), "lib");
        tools = new WarmJvm(folder.resolve("tools.out"), "tools", "schemas", "lib");
    }

    List<Long> pids() {
        return List.of(own.pid(), tools.pid());
    }

    void run(String line) throws IOException {
        run(line, 0);
    }

    /** Returns the JVM that has run the line. */
    WarmJvm run(String line, int exitCodeMax) throws IOException {
        List<String> words = List.of(line.split(" +", -1));
        String main = Offer.classOf(words.getFirst());
        if (main.endsWith("Program")) {
            own.run(Repeater.COMMANDS, NO_INPUT, words, exitCodeMax);
            return own;
        }
        tools.run("io.ottla.tools." + main, NO_INPUT, words.subList(1, words.size()), exitCodeMax);
        return tools;
    }

    /** Runs one of Kafka's tools, whose name begins the line. */
    void runTool(String line, Path input) throws IOException {
        List<String> words = List.of(line.split(" +", -1));
        tools.run(Offer.classOfTool(words.getFirst()), input, words.subList(1, words.size()), 0);
    }

    /** Runs a class of this program beside the broker's jars. */
    void runMain(Class<?> main, String argument) throws IOException {
        own.run(main.getName(), NO_INPUT, List.of(argument), 0);
    }

    @Override
    public void close() {
        own.close();
        tools.close();
    }
}
