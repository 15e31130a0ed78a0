package io.ottla.compat.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Changes the time of day for one broker's process, by the library libfaketime. */
final class FakeClock {
    private static final String CLOCK_FILE = "FAKETIME_TIMESTAMP_FILE=";

    private FakeClock() {}

    static boolean isInstalled() throws IOException {
        return library().isPresent();
    }

    /** Returns the settings of a node whose clock can be set. It is right at first. */
    static TargetSettings prepare(TargetSettings node) throws IOException {
        Files.createDirectories(node.workFolder());
        set(node, Duration.ZERO);
        return node.at(node.network()
                .preloading(library().orElseThrow())
                .withVariables(
                        CLOCK_FILE + clockFile(node),
                        "FAKETIME_CACHE_DURATION=1",
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        // Otherwise, each timed wait of Java ends at once.
                        "FAKETIME_FORCE_MONOTONIC_FIX=0",
                        "NO_FAKE_STAT=1"));
    }

    /** Sets the clock of a prepared node. The process follows within a second. */
    static void set(TargetSettings node, Duration ahead) throws IOException {
        String offset = String.format(Locale.ROOT, "%+d", ahead.toSeconds());
        Path next = Files.writeString(node.workFolder().resolve("clock.next"), offset);
        Files.move(next, clockFile(node), StandardCopyOption.ATOMIC_MOVE);
    }

    static boolean isUsedBy(TargetSettings node) {
        return node.network().launcher().stream().anyMatch(word -> word.startsWith(CLOCK_FILE));
    }

    /** The library would leave these files behind. A running process keeps its mapping of them. */
    static void removeSharedMemory(long pid) throws IOException {
        Files.deleteIfExists(Path.of("/dev/shm/faketime_shm_" + pid));
        Files.deleteIfExists(Path.of("/dev/shm/sem.faketime_sem_" + pid));
    }

    private static Optional<Path> library() throws IOException {
        try (Stream<Path> platforms = Files.list(Path.of("/usr/lib"))) {
            return platforms
                    .map(platform -> platform.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        }
    }

    private static Path clockFile(TargetSettings node) {
        return node.workFolder().resolve("clock");
    }
}
