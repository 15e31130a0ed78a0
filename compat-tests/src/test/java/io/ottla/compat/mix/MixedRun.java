package io.ottla.compat.mix;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.mix.Operation.Change;
import io.ottla.compat.mix.Operation.DeleteRecords;
import io.ottla.compat.mix.Operation.FillDisk;
import io.ottla.compat.mix.Operation.FreeDisk;
import io.ottla.compat.mix.Operation.Kill;
import io.ottla.compat.mix.Operation.Move;
import io.ottla.compat.mix.Operation.Renew;
import io.ottla.compat.mix.Operation.Restart;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs a random plan of kills, moves and other operations on a broker under load. After each operation, it checks that
 * all logs have the right records. The report lists the operations. Used by one thread.
 */
final class MixedRun implements AutoCloseable {
    private static final Duration PROGRESS_WITHIN = Duration.ofMinutes(2);
    private static final Duration LOAD_WITHIN = Duration.ofSeconds(5);
    private static final int SHOWN_AT_MOST = 20;

    private final long seed;
    private final Plan plan;
    private final Random random;
    private final History history = new History();
    private final Model model = new Model();
    private final List<String> operations = new ArrayList<>();
    private final BrokerOnTwoDisks broker;
    private final Admin admin;
    private final Topics topics;
    private final Traffic traffic;
    private final Bookmarks bookmarks = new Bookmarks();
    private boolean diskIsFull;

    MixedRun(TargetKind kind, Path folder, long seed) throws IOException {
        this.seed = seed;
        this.plan = new Plan(seed);
        this.random = new Random(seed);
        this.broker = new BrokerOnTwoDisks(kind, folder);
        broker.start();
        this.admin = Clients.admin(broker.target());
        this.topics = new Topics(broker.target(), admin, model);
        this.traffic = new Traffic(broker.target(), history, seed);
    }

    void run(Duration duration) {
        try {
            begin();
            while (history.nowNanos() < duration.toNanos()) {
                Operation next = plan.next();
                note(next.toString());
                carryOut(next);
                awaitLoad();
                inspect();
            }
            if (diskIsFull) {
                note("the last " + new FreeDisk());
                carryOut(new FreeDisk());
            }
            awaitProgress();
            inspect();
        } catch (AssertionError | RuntimeException | IOException failure) {
            throw new AssertionError(failure.getMessage() + "\n" + broker.state() + "\n" + report(), failure);
        }
    }

    private void begin() {
        List<LogId> lasting = new ArrayList<>(topics.create(Plan.EVENTS, "delete"));
        lasting.addAll(topics.create(Plan.TABLES, "compact"));
        traffic.write(topics.logs(Plan.EVENTS));
        traffic.write(topics.logs(Plan.TABLES));
        traffic.writeTransactions("lasting", lasting);
        traffic.read(lasting);
        writeRenewed("delete");
        awaitProgress();
    }

    /** Creates the topic that {@link #renew} deletes, and writes to it. */
    private void writeRenewed(String policy) {
        traffic.write(topics.create(Plan.RENEWED, policy));
        traffic.writeTransactions("all", topics.allLogs());
    }

    private void carryOut(Operation operation) throws IOException {
        switch (operation) {
            case Kill kill -> {
                broker.kill();
                broker.start();
                awaitProgress();
            }
            case Restart restart -> {
                broker.stop();
                broker.start();
                awaitProgress();
            }
            case Move move ->
                attempt(() -> topics.move(
                        move.partition(), broker.folder(move.toSecond()).toString()));
            case DeleteRecords delete ->
                attempt(() -> note("  begins at " + topics.deleteRecords(delete.partition(), delete.percent())));
            case Change change -> topics.change(change.topic(), change.key(), change.value());
            case Renew renewal -> renew(renewal.topic(), renewal.policy(), renewal.killed());
            case FillDisk fill -> {
                diskIsFull = true;
                broker.fillDisk();
            }
            case FreeDisk free -> {
                broker.freeDisk();
                diskIsFull = false;
                awaitProgress();
            }
        }
    }

    /** Runs an operation that the broker may refuse, for example because the topic is compacted or the disk is full. */
    private void attempt(Runnable operation) {
        try {
            operation.run();
        } catch (KafkaException refused) {
            note("  refused: " + refused);
        }
    }

    private void renew(String topic, String policy, boolean killed) {
        List<LogId> old = topics.logs(topic);
        traffic.stopWriters(old);
        topics.delete(topic);
        if (killed) {
            broker.kill();
            broker.start();
        }
        writeRenewed(policy);
        List<TopicPartition> partitions = old.stream().map(LogId::partition).toList();
        if (killed && broker.target().kind() == TargetKind.REFERENCE) {
            // Kafka keeps the offsets if it dies before it has removed them.
            bookmarks.mayBeGone(partitions);
        } else {
            bookmarks.awaitGone(admin, partitions);
        }
    }

    /** Lets the clients work between two operations. Gives up after a while, since a full disk may stop them. */
    private void awaitLoad() {
        long enough = traffic.acknowledged() + 200 + random.nextInt(1_000);
        long deadlineNanos = System.nanoTime() + LOAD_WITHIN.toNanos();
        Await.until(
                PROGRESS_WITHIN,
                () -> "records to be acknowledged",
                () -> traffic.acknowledged() >= enough || System.nanoTime() - deadlineNanos > 0);
    }

    /**
     * Waits until each writer has written again, and each group has reached the present end of its logs. Does nothing
     * while the disk is full, because clients may then make no progress.
     */
    private void awaitProgress() {
        if (diskIsFull) {
            return;
        }
        traffic.awaitProgress();
        List<LogId> lasting = new ArrayList<>(topics.logs(Plan.EVENTS));
        lasting.addAll(topics.logs(Plan.TABLES));
        Map<TopicPartition, Long> ends = topics.offsets(lasting, OffsetSpec.latest());
        for (GroupReader group : traffic.groups()) {
            Await.until(
                    PROGRESS_WITHIN,
                    () -> "group " + group.group() + " to come to " + ends + "; it has committed " + group.committed(),
                    () -> ends.entrySet().stream()
                            .allMatch(end -> group.committed().getOrDefault(end.getKey(), 0L) >= end.getValue()));
        }
    }

    private void inspect() {
        List<LogId> logs = topics.allLogs();
        Inspection inspection =
                new Inspection(broker.target(), history, logs, topics.offsets(logs, OffsetSpec.latest()));
        List<Reading> readings =
                new ArrayList<>(inspection.readAll(System.currentTimeMillis() - random.nextInt(20_000)));
        if (!diskIsFull) {
            // On a full disk, transactions cannot end and offsets cannot be committed.
            readings.addAll(inspection.readCommitted());
            checkCommits();
        }
        readings.addAll(history.takeReadings());
        Map<TopicPartition, Long> starts = topics.offsets(logs, OffsetSpec.earliest());
        history.takeEvents().forEach(model::apply);
        for (LogId log : logs) {
            // A kill makes Kafka forget a log start that it has yet to store.
            long floor = broker.target().kind() == TargetKind.REFERENCE
                    ? model.log(log).logStart()
                    : 0;
            model.beginsAt(log, Math.max(floor, starts.get(log.partition())), System.currentTimeMillis());
        }
        readings.forEach(model::judge);
        List<String> anomalies = new ArrayList<>(model.anomalies());
        anomalies.addAll(history.takeAnomalies());
        if (!anomalies.isEmpty()) {
            throw new AssertionError(anomalies.size() + " anomalies:\n"
                    + String.join("\n", anomalies.subList(0, Math.min(SHOWN_AT_MOST, anomalies.size()))));
        }
    }

    /** Checks that no committed offset is lost, and commits new ones for the next inspection. */
    private void checkCommits() {
        bookmarks.lost(admin).forEach(history::report);
        for (GroupReader group : traffic.groups()) {
            Map<TopicPartition, Long> committed = group.committed();
            Map<TopicPartition, Long> found = Bookmarks.offsets(admin, group.group());
            committed.forEach((partition, offset) -> {
                if (found.getOrDefault(partition, -1L) < offset) {
                    history.report("lost commit: group " + group.group() + " committed " + offset + " for " + partition
                            + ", and has " + found.get(partition));
                }
            });
        }
        topics.allLogs().forEach(log -> bookmarks.set(admin, log.partition(), random.nextInt(1_000_000)));
    }

    private void note(String what) {
        operations.add("%6.1f s  %s".formatted(history.nowNanos() / 1e9, what));
    }

    /** The seed and all operations. */
    String report() {
        return "seed " + seed + ", operations:\n" + String.join("\n", operations);
    }

    @Override
    public void close() {
        traffic.close();
        admin.close();
        broker.close();
    }
}
