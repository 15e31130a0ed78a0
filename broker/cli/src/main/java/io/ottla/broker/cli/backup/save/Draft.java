package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Overrun;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.format.SavedAccess;
import io.ottla.broker.cli.backup.format.SavedGroup;
import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.format.SavedStock;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.Holes;
import io.ottla.broker.cli.backup.store.PackWriter;
import io.ottla.broker.cli.backup.upkeep.Repacking;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Names;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The point that a run is making: the state of an earlier point, with what the run has copied since. */
final class Draft {
    final Tally tally;

    private final RunId run;
    private final BackupStore store;
    private final PackWriter writer;
    private final Map<String, List<LogTask>> tasks = new TreeMap<>();
    private final Set<String> unread = new TreeSet<>();
    private final SavedAccess access;
    private SavedStock stock;
    private List<Index> indexes;
    private List<SavedGroup> groups;
    private long repackedMs;

    Draft(RunId run, BackupStore store, Point base, List<TopicFacts> topics, SavedAccess access, SavedStock stock) {
        this.run = run;
        this.store = store;
        this.writer = new PackWriter(store, run);
        this.tally = new Tally(base.nextCopy());
        this.access = access;
        this.stock = stock;
        this.indexes = base.outline().indexes();
        this.groups = base.groups();
        this.repackedMs = base.repackedMs();
        Map<String, SavedTopic> saved =
                base.topics().stream().collect(Collectors.toMap(SavedTopic::name, topic -> topic));
        for (TopicFacts topic : topics) {
            SavedTopic before = saved.get(topic.name());
            List<SavedLog> logs = before != null && before.facts().id().equals(topic.id()) ? before.logs() : List.of();
            for (int partition = 0; partition < topic.partitions(); partition++) {
                Optional<SavedLog> log = partition < logs.size() ? Optional.of(logs.get(partition)) : Optional.empty();
                tasks.computeIfAbsent(topic.name(), first -> new ArrayList<>(1))
                        .add(new LogTask(topic, partition, log, tally));
            }
        }
    }

    RunId run() {
        return run;
    }

    List<TopicFacts> topics() {
        return tasks.values().stream().map(ofTopic -> ofTopic.getFirst().topic).toList();
    }

    List<LogTask> tasks(Predicate<LogTask> isWanted) {
        return tasks.values().stream().flatMap(List::stream).filter(isWanted).toList();
    }

    void drop(TopicFacts deleted) {
        tasks.remove(deleted.name()).forEach(task -> tally.remark(Remark.DELETED, task.name));
    }

    /** Notes a topic that is incomplete, and has no tasks. */
    void lack(String topic) {
        unread.add(topic);
    }

    SavedStock stock() {
        return stock;
    }

    void setStock(SavedStock changed) {
        stock = changed;
    }

    void addGaps(Collection<Gap> gaps) {
        stock = stock.with(gaps, Map.of());
    }

    List<SavedGroup> groups() {
        return groups;
    }

    void setGroups(List<SavedGroup> read) {
        groups = read;
    }

    void add(LogTask.Taken taken) throws IOException, InterruptedException {
        writer.add(taken.copy(), taken.fromOffset(), taken.toOffset(), taken.batches());
    }

    /** Checks the older objects, and repacks once a day. After damage, each later run tries again, and so tells of it. */
    void checkAndRepack() throws IOException, InterruptedException {
        flush();
        boolean isDue = run.timeMs() - repackedMs >= store.job().limits().upkeepMs();
        if (isDue || Holes.areLikely(store, indexes)) {
            Holes holes = Holes.find(store, indexes, savedTopics());
            if (!holes.isEmpty()) {
                store.job().problem(holes.text() + "; --full makes a point that needs no earlier object");
            } else if (isDue) {
                repack();
            }
        }
    }

    private void repack() throws IOException, InterruptedException {
        try {
            indexes = new Repacking(store, writer, savedTopics()).run(indexes);
            repackedMs = run.timeMs();
        } catch (LastingException damage) {
            // Keeps the packs that were rewritten so far out of the point.
            writer.flush();
            store.job().problem(damage.getMessage() + "; --full makes a point without it");
        }
    }

    /** Writes the batches that are still in memory, and returns the state. */
    Point toPoint() throws IOException, InterruptedException {
        flush();
        Map<String, Uuid> ids = new TreeMap<>();
        topics().forEach(topic -> ids.put(topic.name(), topic.id()));
        Set<String> incomplete = new TreeSet<>(unread);
        tasks(task -> task.step() != LogTask.Step.DONE).forEach(task -> incomplete.add(task.name.topic()));
        int partitions = tasks.values().stream().mapToInt(List::size).sum();
        var outline = new Outline(
                run.timeMs(),
                overrun(),
                ids,
                partitions,
                indexes,
                List.copyOf(incomplete),
                store.job().problems(),
                stockAfterCopying());
        return new Point(outline, tally.nextCopy(), repackedMs, access, savedTopics(), groups);
    }

    /** Leaves out the schemas, which are copied last on purpose. */
    private Overrun overrun() {
        List<LogTask> logs = tasks(task -> !task.name.topic().equals(SchemaTopic.NAME));
        List<String> late = logs.stream()
                .filter(LogTask::hasLateRecords)
                .map(task -> task.name.topic())
                .distinct()
                .toList();
        return new Overrun(
                overrunMs(logs.stream()), late, overrunMs(logs.stream().filter(task -> !task.hasLateRecords())));
    }

    private long overrunMs(Stream<LogTask> logs) {
        return logs.mapToLong(task -> task.writtenByMs() - run.timeMs()).reduce(0, Math::max);
    }

    private SavedStock stockAfterCopying() {
        List<String> slow = tasks(task -> task.toSaved().tail().mayLackTombstones()).stream()
                .map(task -> task.name.topic())
                .distinct()
                .toList();
        return slow.isEmpty()
                ? stock
                : stock.with(Gap.Kind.TOMBSTONES.gap(
                        "",
                        slow,
                        "deleted keys may return, since compaction has overtaken the copying of " + Names.shown(slow),
                        "Raise delete.retention.ms, and run with --full."));
    }

    /** Writes the batches that are still in memory, and returns all indexes of the point. */
    List<Index> flushedIndexes() throws IOException, InterruptedException {
        flush();
        return indexes;
    }

    private void flush() throws IOException, InterruptedException {
        indexes = Stream.concat(indexes.stream(), writer.flush().stream()).toList();
    }

    List<SavedTopic> savedTopics() {
        return tasks.values().stream()
                .map(ofTopic -> new SavedTopic(
                        ofTopic.getFirst().topic,
                        ofTopic.stream().map(LogTask::toSaved).toList()))
                .toList();
    }
}
