package io.ottla.bench.growth;

import io.ottla.compat.Installation;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A JVM that runs one command after the other, so that the time of its start hides no growth. */
final class WarmJvm implements AutoCloseable {
    /** Code gets its final speed early, so that both sizes run the same code. Nodes have these options too. */
    static final List<String> STEADY = List.of(
            "-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=0.1", "-XX:-UseDynamicNumberOfCompilerThreads");

    private static final int COMPLAINT_LINES_MAX = 20;

    private final List<String> command = new ArrayList<>();
    private final Path output;
    private Process process;

    /** @param folders those of the distribution whose jars it needs */
    WarmJvm(Path output, String... folders) throws IOException {
        this.output = output;
        List<String> classPath = new ArrayList<>();
        for (String folder : folders) {
            classPath.add(Installation.ottlaHome().resolve(folder) + "/*");
        }
        classPath.add(Installation.root().resolve("bench/target/classes").toString());
        command.addAll(List.of(Installation.java().toString(), "-XX:+UseSerialGC", "-Xms512m", "-Xmx1g"));
        command.addAll(STEADY);
        command.add("-Dottla.profiles=" + output.resolveSibling("profiles"));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", String.join(":", classPath)));
        command.add(Repeater.class.getName());
        start();
    }

    private void start() throws IOException {
        process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
    }

    long pid() {
        return process.pid();
    }

    /** Runs a main class to its end, and fails at an exit code above {@code exitCodeMax}. */
    void run(String main, Path input, List<String> arguments, int exitCodeMax) throws IOException {
        Files.write(output, new byte[0]);
        String order = main + "\t" + input + "\t" + String.join("\t", arguments) + "\n";
        process.getOutputStream().write(order.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        List<String> complaints = new ArrayList<>();
        BufferedReader errors = process.errorReader();
        String line = errors.readLine();
        for (; line != null && !line.startsWith(Repeater.END); line = errors.readLine()) {
            complaints.add(line);
        }
        if (line == null) {
            start();
        } else if (Integer.parseInt(line.substring(Repeater.END.length())) <= exitCodeMax) {
            return;
        }
        complaints.addAll(printed().lines().toList());
        throw new IOException(
                String.join("\n", complaints.stream().limit(COMPLAINT_LINES_MAX).toList()));
    }

    /** The standard output of the last run. */
    String printed() throws IOException {
        return Files.readString(output);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
