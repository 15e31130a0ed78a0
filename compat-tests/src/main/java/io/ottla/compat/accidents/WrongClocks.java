package io.ottla.compat.accidents;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;

/**
 * Accidents in which one node's clock is a year ahead for 15 s, while retention is a week. Each
 * returns the longest pause of writes in that time.
 */
final class WrongClocks {
    private static final Duration AHEAD = Duration.ofDays(365);
    private static final Duration LASTS = Duration.ofSeconds(15);

    private WrongClocks() {}

    /** Gives each node a clock that can be set. Returns false if libfaketime is missing. */
    static boolean prepare(ThreeNodes nodes) throws IOException {
        if (!nodes.cluster().fakeClocks()) {
            return false;
        }
        for (int id = 1; id <= 3; id++) {
            nodes.configure(
                    id,
                    nodes.node(id)
                            .settings()
                            .with("log.initial.task.delay.ms", "0")
                            .with("log.retention.check.interval.ms", "1000"));
        }
        return true;
    }

    static Optional<Duration> jump(ThreeNodes nodes, int id) throws Exception {
        nodes.cluster().setClock(id, AHEAD);
        return writeAndCorrect(nodes, id);
    }

    static Optional<Duration> atStart(ThreeNodes nodes) throws Exception {
        nodes.stop(1);
        nodes.cluster().setClock(1, AHEAD);
        nodes.start(1);
        Optional<Duration> pause = writeAndCorrect(nodes, 1);
        nodes.awaitInSync();
        // The node has only followed since its start. Consumers see its logs once it leads.
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        return pause;
    }

    private static Optional<Duration> writeAndCorrect(ThreeNodes nodes, int id) throws Exception {
        Optional<Duration> pause = nodes.numbers().longestTimeToWrite(LASTS);
        awaitLine(nodes, id, "This broker's clock is 365 days ahead");
        nodes.operator().finds("clock-wrong", id);
        nodes.cluster().setClock(id, Duration.ZERO);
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
}
