package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Contents;
import io.ottla.broker.bin.field.Copy;
import io.ottla.broker.bin.field.Exemptions;
import io.ottla.broker.bin.field.Inspection;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.field.PartitionFacts;
import io.ottla.broker.bin.field.TopicFacts;
import io.ottla.broker.data.logs.LogBin;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.CompleteSegments;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.environment.PendingDeletions.Deletion;
import io.ottla.storage.log.environment.SegmentBin;
import io.ottla.storage.retention.Retention;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One broker's bin, as its logs and the questions of tools see it. Any thread may call the methods that it adds. */
public final class Bin implements LogBin, SegmentBin {
    private final Room room;
    private final Supplier<ClusterView> views;
    private final long retentionMs;
    private final Shelf shelf;
    private final Intake intake;
    private final Retentions retentions;
    private final MissedErasures erasures;

    /** The folders that {@link #finishDeletions} has passed on. Owned by the keeper's thread. */
    private final Set<Path> hurried = new HashSet<>();

    /** @param expiryMs the time by which things may be deleted */
    public Bin(Room room, Supplier<ClusterView> views, long retentionMs, LongSupplier expiryMs) {
        this.room = room;
        this.views = views;
        this.retentionMs = retentionMs;
        this.shelf = new Shelf(room, retentionMs, expiryMs);
        this.erasures = new MissedErasures(room, shelf, views);
        this.intake = new Intake(room, shelf, erasures);
        this.retentions = new Retentions(room, retentionMs);
    }

    @Override
    public void start(ClusterView first) {
        retentions.start(first);
    }

    @Override
    public void follow(ClusterView before, ClusterView after, ImageDelta delta) {
        retentions.follow(before, after, delta);
        erasures.follow(before, after, delta);
    }

    /** Call this before the log directories are closed. */
    public void stop() {
        room.keeper().execute(retentions::write);
    }

    @Override
    public void label(FoundPartition log, ClusterView last, LogCondition condition, CompleteSegments complete) {
        intake.label(log, last.image(), condition, complete);
    }

    @Override
    public Set<FoundPartition> labelFound(List<FoundPartition> unknown, Set<Uuid> deletedTopics) {
        return intake.labelFound(unknown, deletedTopics);
    }

    @Override
    public void noteLeftover(Deletion deletion) {
        intake.noteLeftover(deletion.files().getFirst());
    }

    @Override
    public boolean takes(Deletion deletion) {
        return intake.takes(deletion);
    }

    @Override
    public Optional<FoundPartition> adopt(TopicPartition name, ClusterView view) {
        return new Comeback(room.dirs(), shelf, intake).adopt(name, view);
    }

    @Override
    public boolean isCountedOn(TopicPartition name, ClusterView view) {
        return new Comeback(room.dirs(), shelf, intake).isCountedOn(name, view);
    }

    /**
     * After a lowering, the yardstick is the former retention. Otherwise only a client's DeleteRecords counts, and the
     * yardstick is half the retention, so that a follower's clock or lag does not make an ordinary deletion look early.
     */
    @Override
    public Optional<Retention> yardstickOf(TopicPartition name, long nowMs) {
        ClusterView view = views.get();
        TopicImage topic = view.image().topics().topic(name.topic());
        if (topic == null
                || topic.partition(name.partition()) == null
                || !Intake.takesRecordsOf(name.topic(), view.image())
                || Exemptions.isPurgedByStreams(name.topic())
                || view.settingsOf(name.topic()).isBeingRestored()) {
            return Optional.empty();
        }
        RetentionHistory history = retentions.of(topic.id());
        if (history.isLowered(nowMs, retentionMs)) {
            return Optional.of(history.former());
        }
        Retention present = history.present();
        return topic.partition(name.partition()).isr().contains(view.nodeId())
                ? Optional.of(new Retention(
                        Math.floorDiv(present.retentionMs(), 2), Math.floorDiv(present.retentionBytes(), 2)))
                : Optional.empty();
    }

    @Override
    public void noteSegments(TopicPartition partition) {
        room.keeper().execute(() -> intake.noteSegments(partition));
    }

    @Override
    public void noteSpace(Disk.Space space) {
        shelf.noteSpace(space);
    }

    /** The names of the topics in the bin at this moment. */
    public Set<String> topics() {
        return shelf.items().stream()
                .map(item -> item.holding().origin().topic())
                .collect(Collectors.toSet());
    }

    /** Answers at once, and so may lack a deletion that has just been made. */
    public Contents contents(Predicate<String> isVisible) {
        return new Contents(
                retentionMs,
                shelf.items().stream()
                        .map(Shelf.Item::holding)
                        .filter(holding -> !holding.isEmpty()
                                && isVisible.test(holding.origin().topic()))
                        .toList());
    }

    /** {@linkplain Shelf#hold Keeps the copies} for an undelete that begins now, and then inspects them. */
    public CompletableFuture<Inspection> hold(Origin origin, Set<Integer> emptyPartitions) {
        room.keeper().execute(() -> shelf.hold(origin, emptyPartitions));
        return inspect(origin);
    }

    /** Leaves out offline log directories. Their copies may be readable, but no topic can adopt them. */
    public CompletableFuture<Inspection> inspect(Origin origin) {
        return onKeeper(() -> {
            ClusterImage image = views.get().image();
            TopicImage live = image.topics().topic(origin.topicId());
            Optional<TopicFacts> facts = Optional.empty();
            Map<Integer, Copy> copies = new TreeMap<>();
            for (Shelf.Item item :
                    shelf.of(origin).stream().filter(this::isOnline).toList()) {
                int index = item.holding().partition();
                Optional<KeptLog> log =
                        item.deletion().isPresent() ? KeptLog.in(room.dirs().disk(), item.folder()) : Optional.empty();
                if (log.isPresent()) {
                    facts = Optional.of(log.get().label().topic());
                    copies.put(index, log.get().copy());
                } else if (live != null && live.partition(index) != null) {
                    facts = facts.or(() -> Optional.of(TopicFacts.of(image, live)));
                    Offsets run =
                            KeptSegments.in(room.dirs().disk(), item.folder()).lastRun();
                    copies.putIfAbsent(
                            index, new Copy(PartitionFacts.of(index, live.partition(index)), run, -1, false));
                }
            }
            return new Inspection(facts, List.copyOf(copies.values()));
        });
    }

    private boolean isOnline(Shelf.Item item) {
        return !room.dirs().offline().contains(item.logDir());
    }

    /**
     * Deletes records for good, and returns the number of partitions that had some.
     *
     * @param chosen the offsets to delete of each partition. A log goes as a whole, unless there are none
     */
    public CompletableFuture<Integer> purge(Origin origin, IntFunction<Offsets> chosen) {
        return onKeeper(() -> {
            shelf.release(origin);
            int purged = 0;
            for (Shelf.Item item : shelf.of(origin)) {
                Offsets offsets = chosen.apply(item.holding().partition());
                if (offsets.count() > 0 && !item.holding().isEmpty()) {
                    shelf.purge(item, offsets);
                    purged++;
                }
            }
            return purged;
        });
    }

    /**
     * Deletes the copies outside the bin: the logs of these topics that wait for their deletion, and the journal.
     *
     * @param deleted fails until the broker has deleted the topics with these ids
     */
    public CompletableFuture<Void> erase(Set<String> topics, Set<Uuid> deleted) {
        LogDirs dirs = room.dirs();
        return onKeeper(() -> {
                    if (deleted.stream().anyMatch(id -> views.get().nameOf(id) != null)
                            || hasOpenLogOf(topics, deleted)) {
                        throw new IOException("it has yet to delete the topic");
                    }
                    for (Deletion deletion : waitingOutsideTheBin()) {
                        String folder =
                                deletion.files().getFirst().getFileName().toString();
                        if (PartitionFolder.parse(folder)
                                .filter(log -> topics.contains(log.partition().topic()))
                                .isPresent()) {
                            deletion.run(dirs.disk());
                        }
                    }
                    return dirs.online();
                })
                .thenCompose(dirs.journals()::erase);
    }

    private boolean hasOpenLogOf(Set<String> topics, Set<Uuid> ids) {
        return room.dirs().online().stream()
                .flatMap(dir -> room.dirs().partitionsIn(dir).stream())
                .filter(name -> topics.contains(name.topic()))
                .anyMatch(name ->
                        ids.stream().anyMatch(id -> room.dirs().logOf(name, id).isPresent()));
    }

    private List<Deletion> waitingOutsideTheBin() {
        Set<Path> kept = shelf.items().stream().map(Shelf.Item::folder).collect(Collectors.toSet());
        return room.dirs().leftovers(0).stream()
                .filter(deletion -> !kept.contains(deletion.files().getFirst()))
                .toList();
    }

    /** Ends the delay of all deleted logs that are not in the bin. Returns how many of them are left. */
    public CompletableFuture<Integer> finishDeletions() {
        return onKeeper(() -> {
            ClusterView view = views.get();
            List<Deletion> waiting = waitingOutsideTheBin();
            Set<Path> folders = waiting.stream()
                    .map(deletion -> deletion.files().getFirst())
                    .collect(Collectors.toSet());
            hurried.retainAll(folders);
            waiting.stream()
                    .filter(deletion -> hurried.add(deletion.files().getFirst()))
                    .forEach(room.deleteInSteps());
            long unrenamed = room.dirs().online().stream()
                    .flatMap(dir -> room.dirs().partitionsIn(dir).stream())
                    .filter(name -> !view.hosts(view.image().topics().partition(name.topic(), name.partition())))
                    .count();
            return Math.toIntExact(waiting.size() + unrenamed);
        });
    }

    private <T> CompletableFuture<T> onKeeper(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        room.keeper().execute(() -> {
            try {
                result.complete(work.call());
            } catch (Exception failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }
}
