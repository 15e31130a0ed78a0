package io.ottla.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;
import org.opentest4j.TestAbortedException;

/**
 * Keeps the folders of a failed test, with the logs and the data of its brokers, and names them in the failure:
 *
 * <pre>
 * java.lang.AssertionError: the leader has not changed
 *     Suppressed: KeptFolders: the logs and data of this test are kept in /tmp/junit-8123, /tmp/ottla-mixed4711
 * </pre>
 *
 * <p>A test gets its own folder by {@code @TempDir}. A fixture that has no {@code @TempDir}, such as a broker that
 * classes share, calls {@link #forFixture}.
 */
public final class TestFolders implements TempDirFactory, AfterEachCallback, AfterAllCallback {
    /** The parameters that make JUnit use this class. The root POM gives Surefire the same ones. */
    public static final Map<String, String> JUNIT_PARAMETERS = Map.of(
            "junit.jupiter.extensions.autodetection.enabled",
            "true",
            "junit.jupiter.extensions.autodetection.include",
            TestFolders.class.getName(),
            "junit.jupiter.tempdir.factory.default",
            TestFolders.class.getName(),
            "junit.jupiter.tempdir.cleanup.mode.default",
            "ON_SUCCESS");

    /** The owner of a fixture's folder. Each id of a test begins with it, since any test may use the fixture. */
    private static final String ALL_TESTS = "";

    /** The unique id of the test or class that owns each folder. A test's id begins with the id of its class. */
    private static final Map<Path, String> OWNERS = new ConcurrentSkipListMap<>();

    private static final Set<Path> KEPT = ConcurrentHashMap.newKeySet();

    /** Creates a temporary folder. The folder is deleted when the JVM exits, unless a test has failed meanwhile. */
    public static Path forFixture(String prefix) throws IOException {
        Path folder = Files.createTempDirectory(prefix);
        OWNERS.put(folder, ALL_TESTS);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteUnlessKept(folder)));
        return folder;
    }

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
        Path folder = Files.createTempDirectory("junit-");
        OWNERS.put(folder, context.getUniqueId());
        return folder;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        nameFoldersInFailure(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        nameFoldersInFailure(context);
    }

    private static void nameFoldersInFailure(ExtensionContext context) {
        String id = context.getUniqueId();
        List<Path> folders = OWNERS.entrySet().stream()
                .filter(owned -> id.startsWith(owned.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        OWNERS.values().removeIf(id::equals);
        Throwable failure = context.getExecutionException().orElse(null);
        if (failure != null && !(failure instanceof TestAbortedException) && !folders.isEmpty()) {
            KEPT.addAll(folders);
            failure.addSuppressed(new KeptFolders(folders));
        }
    }

    private static void deleteUnlessKept(Path folder) {
        if (KEPT.contains(folder)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            System.err.println("cannot delete " + folder + ": " + e);
        }
    }

    /** A note that travels with the failure, since Maven shows failures and hides the other output of tests. */
    private static final class KeptFolders extends Exception {
        private static final long serialVersionUID = 1;

        KeptFolders(List<Path> folders) {
            super(
                    "the logs and data of this test are kept in "
                            + folders.stream().map(Path::toString).collect(Collectors.joining(", ")),
                    null,
                    false,
                    false);
        }
    }
}
