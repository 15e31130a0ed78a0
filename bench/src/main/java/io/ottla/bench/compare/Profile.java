package io.ottla.bench.compare;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs {@code bench/profile} on the first node of a cluster. A step does so after it has measured, under the same load. */
final class Profile {
    private static final Duration PART = Duration.ofSeconds(1);
    private static final Duration STARTS_WITHIN = Duration.ofMinutes(1);

    private Profile() {}

    /** Keeps up the load of a case. */
    interface Load {
        void goOn(Duration duration) throws IOException, InterruptedException;
    }

    /** Does nothing unless the run has a folder for profiles. A later round replaces the file of an earlier one. */
    static void take(Turn turn, String name, List<Long> pids, Duration duration, Load load)
            throws IOException, InterruptedException {
        Optional<Path> folder = turn.scale().choices().profiles();
        if (folder.isEmpty()) {
            return;
        }
        String title = turn.role().title() + " " + turn.caseName(name);
        Path file = Files.createDirectories(folder.get())
                .toAbsolutePath()
                .resolve(title.replaceAll("\\W+", "-") + ".collapsed");
        Process profiler = new ProcessBuilder(
                        Installation.root().resolve("bench/profile").toString(),
                        pids.getFirst().toString(),
                        Long.toString(Math.max(1, duration.toSeconds())),
                        file.toString())
                .inheritIO()
                .start();
        try {
            long deadlineNanos =
                    System.nanoTime() + duration.plus(STARTS_WITHIN).toNanos();
            while (profiler.isAlive() && System.nanoTime() - deadlineNanos < 0) {
                load.goOn(PART);
            }
            if (profiler.isAlive() || profiler.exitValue() != 0) {
                throw new IOException("bench/profile has failed");
            }
        } finally {
            profiler.destroy();
        }
    }
}
