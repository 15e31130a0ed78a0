package io.ottla.compat.accidents;

import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Accidents in which one node's clock is a year ahead for 15 s, while retention is a week. The library libfaketime
 * changes the time of day for that process alone. Each returns the longest pause of writes in that time.
 */
final class WrongClocks {
    private static final String RIGHT = "+0";
    private static final String AHEAD = "+365d";
    private static final Duration LASTS = Duration.ofSeconds(15);

    private WrongClocks() {}

    /** Gives each node a clock that can be set. Returns false if libfaketime is missing. */
    static boolean prepare(ThreeNodes nodes) throws IOException {
        Optional<Path> library = library();
        if (library.isEmpty()) {
            return false;
        }
        for (int id = 1; id <= 3; id++) {
            TargetSettings node = nodes.node(id).settings();
            Files.createDirectories(node.workFolder());
            setClock(node, RIGHT);
            List<String> launcher = List.of(
                    "env",
                    "LD_PRELOAD=" + library.get(),
                    "FAKETIME_TIMESTAMP_FILE=" + clockFile(node),
                    "FAKETIME_CACHE_DURATION=1",
                    "FAKETIME_DONT_FAKE_MONOTONIC=1",
                    // Otherwise, each timed wait of Java ends at once.
                    "FAKETIME_FORCE_MONOTONIC_FIX=0",
                    "NO_FAKE_STAT=1");
            nodes.configure(
                    id,
                    node.at(new BrokerNetwork(node.host(), launcher))
                            .with("log.initial.task.delay.ms", "0")
                            .with("log.retention.check.interval.ms", "1000"));
        }
        return true;
    }

    private static Optional<Path> library() throws IOException {
        try (Stream<Path> platforms = Files.list(Path.of("/usr/lib"))) {
            return platforms
                    .map(platform -> platform.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        }
    }

    static Optional<Duration> jump(ThreeNodes nodes, int id) throws Exception {
        removeSharedMemory(nodes);
        setClock(nodes.node(id).settings(), AHEAD);
        return writeAndCorrect(nodes, id);
    }

    static Optional<Duration> atStart(ThreeNodes nodes) throws Exception {
        removeSharedMemory(nodes);
        nodes.stop(1);
        setClock(nodes.node(1).settings(), AHEAD);
        nodes.start(1);
        removeSharedMemory(nodes);
        Optional<Duration> pause = writeAndCorrect(nodes, 1);
        nodes.awaitInSync();
        // The node has only followed since its start. Consumers see its logs once it leads.
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        return pause;
    }

    private static Optional<Duration> writeAndCorrect(ThreeNodes nodes, int id) throws Exception {
        Optional<Duration> pause = nodes.numbers().longestTimeToWrite(LASTS);
        awaitLine(nodes, id, "This broker's clock is 365 days ahead");
        setClock(nodes.node(id).settings(), RIGHT);
        awaitLine(nodes, id, "This broker trusts its clock again");
        return pause;
    }

    /** Kafka does not notice the clock, and logs nothing. */
    private static void awaitLine(ThreeNodes nodes, int id, String line) throws InterruptedException {
        Target node = nodes.node(id);
        if (node.kind() == TargetKind.OTTLA) {
            nodes.patience().await(line, () -> Files.readString(node.logFile()).contains(line));
        }
    }

    private static void setClock(TargetSettings node, String offset) throws IOException {
        Path next = Files.writeString(node.workFolder().resolve("clock.next"), offset);
        Files.move(next, clockFile(node), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path clockFile(TargetSettings node) {
        return node.workFolder().resolve("clock");
    }

    /** The library would leave these files behind. A running process keeps its mapping of them. */
    private static void removeSharedMemory(ThreeNodes nodes) throws IOException {
        for (int id = 1; id <= 3; id++) {
            long pid = nodes.node(id).pid();
            Files.deleteIfExists(Path.of("/dev/shm/faketime_shm_" + pid));
            Files.deleteIfExists(Path.of("/dev/shm/sem.faketime_sem_" + pid));
        }
    }
}
