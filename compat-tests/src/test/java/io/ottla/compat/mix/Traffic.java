package io.ottla.compat.mix;

import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The writers and readers of one {@link MixedRun}. */
final class Traffic implements AutoCloseable {
    private static final Duration PROGRESS_WITHIN = Duration.ofMinutes(2);

    private final Target target;
    private final History history;
    private final Random random;
    private final List<Writer> writers = new ArrayList<>();
    private final List<GroupReader> groups = new ArrayList<>();
    private int started;

    Traffic(Target target, History history, long seed) {
        this.target = target;
        this.history = history;
        this.random = new Random(seed);
    }

    /** Starts two writers for one topic. */
    void write(List<LogId> topic) {
        add(new PlainWriter(target, history, "idempotent-" + started, topic, random.nextLong()));
        add(new PlainWriter(target, history, "plain-" + started, topic, random.nextLong()));
    }

    /**
     * Starts a writer of transactions. An earlier writer with the same transactional id must be stopped first.
     * Otherwise, the two would fence each other again and again.
     */
    void writeTransactions(String transactionalId, List<LogId> logs) {
        // The writer takes the part of its name before the hyphen as its transactional id.
        add(new TransactionalWriter(target, history, transactionalId + "-" + started, logs, random.nextLong()));
    }

    private void add(Writer writer) {
        started++;
        writers.add(writer);
        writer.start();
    }

    /** Starts a group of each protocol. */
    void read(List<LogId> logs) {
        for (String protocol : List.of("classic", "consumer")) {
            GroupReader group = new GroupReader(target, history, protocol, logs);
            groups.add(group);
            group.start();
        }
    }

    List<GroupReader> groups() {
        return groups;
    }

    /** Stops all writers that write to one of these logs. */
    void stopWriters(List<LogId> logs) {
        List<Writer> leaving = writers.stream()
                .filter(writer -> writer.logs().stream().anyMatch(logs::contains))
                .toList();
        leaving.forEach(Writer::close);
        writers.removeAll(leaving);
    }

    long acknowledged() {
        return writers.stream().mapToLong(Writer::acknowledged).sum();
    }

    /** Waits until each writer has got further acknowledgements. */
    void awaitProgress() {
        Map<Writer, Long> before = new HashMap<>();
        writers.forEach(writer -> before.put(writer, writer.acknowledged()));
        before.forEach((writer, count) -> Await.until(
                PROGRESS_WITHIN, () -> writer.name() + " to write a record", () -> writer.acknowledged() > count));
    }

    @Override
    public void close() {
        writers.forEach(Writer::close);
        groups.forEach(GroupReader::close);
    }
}
