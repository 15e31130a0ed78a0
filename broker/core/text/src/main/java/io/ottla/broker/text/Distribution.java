package io.ottla.broker.text;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds the folders beside {@code lib}, with the jars that only some settings need: {@code s3}, {@code schemas} and
 * {@code tools}. A checkout builds each at its first use. Any thread that may block can use this class.
 */
public final class Distribution {
    /** The folder of the checkout. {@code bin/ottla} sets it, but not in an installation. */
    public static final String CHECKOUT = "ottla.checkout";

    /** A second build would replace jars that this process has open. */
    private static final Set<String> BUILT = ConcurrentHashMap.newKeySet();

    private static final AtomicLong BUILDING_NS = new AtomicLong();

    private Distribution() {}

    /** How long this process has waited for {@link #build}. */
    public static Duration buildTime() {
        return Duration.ofNanos(BUILDING_NS.get());
    }

    /** A folder of the distribution; empty if the broker runs from another place. */
    public static Optional<Path> folder(String name) {
        String own = String.valueOf(
                Distribution.class.getProtectionDomain().getCodeSource().getLocation());
        return own.matches("file:.*/lib/[^/]+[.]jar")
                ? Optional.of(Path.of(URI.create(own)).getParent().resolveSibling(name))
                : Optional.empty();
    }

    /**
     * Has the launcher build a folder that is missing or outdated, and waits for it. Does nothing outside a checkout.
     *
     * @return a message for the user if the build has failed
     */
    public static Optional<String> build(String name) {
        String checkout = System.getProperty(CHECKOUT);
        if (checkout == null || BUILT.contains(name)) {
            return Optional.empty();
        }
        String failure = "the folder " + name + " could not be built";
        long begunNs = System.nanoTime();
        try {
            if (launcher(checkout, name).start().onExit().join().exitValue() != 0) {
                return Optional.of(failure + "; the reason is above, on standard error");
            }
        } catch (IOException e) {
            return Optional.of(failure + ": " + e.getMessage());
        } finally {
            BUILDING_NS.addAndGet(System.nanoTime() - begunNs);
        }
        BUILT.add(name);
        return Optional.empty();
    }

    private static ProcessBuilder launcher(String checkout, String name) {
        ProcessBuilder launcher = new ProcessBuilder("sh", checkout + "/bin/ottla", "__build", name);
        Map<String, String> variables = launcher.environment();
        for (String options : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            // This process has the ports of agents and of JMX, and the build selects its own collector.
            variables.computeIfPresent(
                    options,
                    (any, given) -> given.replaceAll(
                            "(?<!\\S)-(javaagent|agent|Dcom[.]sun[.]management|XX:[+]Use\\w+GC)\\S*", ""));
        }
        return launcher.redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT);
    }
}
