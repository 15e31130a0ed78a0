package io.ottla.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs a class of tests in another JVM, whose network has nothing but loopback. So no library or server can reach
 * another machine, and all ports are free. The processes that the tests start end with that JVM.
 *
 * <p>The name of such a class ends with {@code Cases}, so that Maven does not run it directly.
 */
public final class OwnNetwork {
    private static final String INSIDE = "ottla.own.network";
    private static final String LAUNCHER = "exec unshare --map-root-user --net --pid --mount-proc --kill-child"
            + " sh -c 'ip link set lo up && \"$@\"' sh \"$@\"";

    private OwnNetwork() {}

    /** Fails with the output of the tests, unless all pass. They get the properties {@code ottla.*} and {@code tier.*}. */
    public static void run(Class<?> cases, Duration atMost) throws IOException, InterruptedException {
        assumeTrue(inside(List.of("true")).start().waitFor() == 0, "needs ip and the right to make namespaces");
        Path output = Files.createTempFile("ottla-cases", ".log");
        Process process = inside(java(cases)).redirectOutput(output.toFile()).start();
        try {
            boolean hasEnded = process.waitFor(atMost.toMillis(), TimeUnit.MILLISECONDS);
            String printed = new String(Files.readAllBytes(output), UTF_8);
            if (!hasEnded || process.exitValue() != 0) {
                throw new AssertionError(
                        cases.getSimpleName() + (hasEnded ? " failed:\n" : " took too long:\n") + printed);
            }
            System.out.print(printed);
        } finally {
            process.destroyForcibly();
            Files.delete(output);
        }
    }

    /** Fails unless {@link #run} has started this JVM. */
    public static void require() {
        if (!Boolean.getBoolean(INSIDE)) {
            throw new IllegalStateException("run these tests by OwnNetwork.run");
        }
    }

    private static List<String> java(Class<?> cases) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // The file of performance counters is named after the process id, which is the same in each namespace.
        command.addAll(List.of("-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.matches("(ottla|tier)[.].*"))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.add("-Djunit.jupiter.execution.timeout.mode=disabled");
        command.addAll(List.of("-D" + INSIDE + "=true", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(OwnNetwork.class.getName(), cases.getName()));
        return command;
    }

    private static ProcessBuilder inside(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", LAUNCHER, "sh").redirectErrorStream(true);
        builder.command().addAll(command);
        Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(name -> name.matches("(?i)AWS_.*|.*_PROXY"));
        variables.put("AWS_EC2_METADATA_DISABLED", "true");
        variables.put("AWS_CONFIG_FILE", "/dev/null");
        variables.put("AWS_SHARED_CREDENTIALS_FILE", "/dev/null");
        return builder;
    }

    /** @param args the name of the class */
    public static void main(String[] args) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .configurationParameters(TestFolders.JUNIT_PARAMETERS)
                                .selectors(DiscoverySelectors.selectClass(args[0]))
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true, UTF_8));
        System.out.println(summary.getTestsSucceededCount() + " cases have passed");
        System.exit(summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0 ? 0 : 1);
    }
}
