package io.ottla.compat;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Paths of the programs under test, and of other files that the tests need. The "reference" is the release of Kafka
 * that Ottla is compared with.
 */
public final class Installation {
    private Installation() {}

    /**
     * The root of the source tree: the system property {@code ottla.root}, or else the working directory or its nearest
     * parent that holds {@code pom-style.xml}.
     */
    public static Path root() {
        String given = System.getProperty("ottla.root");
        if (given != null) {
            return Path.of(given).toAbsolutePath().normalize();
        }
        Path folder = Path.of("").toAbsolutePath();
        while (folder != null && !Files.exists(folder.resolve("pom-style.xml"))) {
            folder = folder.getParent();
        }
        if (folder == null) {
            throw new IllegalStateException("not inside the source tree; set -Dottla.root");
        }
        return folder;
    }

    /** The {@code java} that runs this code. The tests also start Kafka's broker and tools with it. */
    public static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    /** The class path of Kafka's broker and tools. It holds nothing of Ottla's. */
    public static String referenceClassPath() {
        return referenceClassPath("");
    }

    /** The class path of the Kafka release in this module below {@code compat-tests/reference}. */
    public static String referenceClassPath(String module) {
        return existing(root().resolve("compat-tests/reference").resolve(module).resolve("target/lib")) + "/*";
    }

    /** A log4j 2 configuration for Kafka: {@code broker} or {@code tools}. */
    public static Path referenceLogging(String name) {
        return existing(root().resolve("compat-tests/reference/logging").resolve(name + "-log4j2.xml"));
    }

    /** The unpacked distribution of Ottla. */
    public static Path ottlaHome() {
        String given = System.getProperty("ottla.home");
        return existing(given == null ? root().resolve("broker/target/ottla") : Path.of(given));
    }

    /** A folder for files that all runs share, such as class archives. */
    public static Path scratch() {
        return root().resolve("compat-tests/target");
    }

    private static Path existing(Path path) {
        if (!Files.exists(path)) {
            throw new IllegalStateException(
                    path + " is missing; build the whole tree first (mvn verify, with -Plong for long tests)");
        }
        return path;
    }
}
