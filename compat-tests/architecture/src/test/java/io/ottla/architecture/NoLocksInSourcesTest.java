package io.ottla.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches the sources for synchronized blocks. Code must not lock objects, because each object has one thread as its
 * owner. {@link PureCoresTest} finds synchronized methods.
 */
class NoLocksInSourcesTest {
    private static final PathMatcher MAIN_SOURCE =
            FileSystems.getDefault().getPathMatcher("glob:**/src/main/java/**.java");
    private static final Pattern LOCKING = Pattern.compile("\\bsynchronized\\s*[({]|\\.wait\\(\\)|\\.notifyAll\\(\\)");

    /** A library of the broker and the tools. It has no owners, and the threads that parse schemas share a heap. */
    private static final Path REGISTRY = Checkout.root().resolve("broker/features/schemas/registry");

    @ParameterizedTest
    @ValueSource(strings = {"wire", "storage", "controller", "broker"})
    void noCodeLocksAnObject(String module) throws IOException {
        List<Path> sources = sourcesOf(module);
        assertThat(sources).isNotEmpty();
        assertThat(sources).filteredOn(NoLocksInSourcesTest::locks).isEmpty();
    }

    private static boolean locks(Path source) {
        try {
            return LOCKING.matcher(Files.readString(source)).find();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> sourcesOf(String module) throws IOException {
        Path folder = Checkout.root().resolve(module);
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> MAIN_SOURCE.matches(file) && !file.startsWith(REGISTRY))
                    .forEach(sources::add);
        }
        return sources;
    }
}
