package io.ottla.broker.backup.save;

import io.ottla.broker.backup.format.Outline;
import io.ottla.broker.backup.format.Point;
import io.ottla.broker.backup.format.RunId;
import io.ottla.broker.backup.format.SavedAccess;
import io.ottla.broker.backup.format.SavedStock;
import io.ottla.broker.backup.format.SavedTopic;
import io.ottla.broker.backup.format.TopicFacts;
import io.ottla.broker.backup.job.Job;
import io.ottla.broker.backup.job.Shown;
import io.ottla.broker.backup.store.BackupStore;
import io.ottla.broker.backup.store.UnwrittenException;
import io.ottla.broker.backup.upkeep.Pruning;
import io.ottla.broker.observe.status.Names;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.transfer.LiveTopic;
import io.ottla.broker.transfer.TargetWriter;
import io.ottla.broker.transfer.stock.Gap;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One run of {@code ottla backup create}. The point is incomplete if the job has problems by then. */
public record Backup(BrokerCalls brokers, BackupStore store, Order order) {

    /**
     * @param isFull true to copy all records anew
     * @param keepWithinMs older points are deleted
     * @param maxAgeMs the age of the point from which the cluster warns. Empty keeps the last run's limit
     */
    public record Order(
            Selection selection,
            boolean isFull,
            long bytesPerSecond,
            Optional<Long> keepWithinMs,
            Optional<Long> maxAgeMs) {
        /** All topics, without limits. */
        public static final Order ALL =
                new Order(Selection.ALL, false, Long.MAX_VALUE, Optional.empty(), Optional.empty());
    }

    /** @param missedOffsets those that the cluster deleted before a run saved them */
    public record Result(Outline point, long copiedBytes, long missedOffsets) {
        public JsonObject toJson() {
            return new JsonObject()
                    .put("time", Shown.time(point.timeMs()))
                    .put("timeMs", point.timeMs())
                    .put("complete", point.isComplete())
                    .put("endTime", Shown.time(point.endMs()))
                    .put("topics", point.topicIds().size())
                    .put("partitions", point.partitions())
                    .put("copiedBytes", copiedBytes)
                    .put("missedOffsets", missedOffsets)
                    .put("missing", point.stock().gaps(), Gap::toJson);
        }
    }

    public Result run() throws IOException, InterruptedException {
        // These first requests are not repeated, so that a wrong address or login shows at once.
        Offers offers = Offers.of(brokers);
        store.claim(String.valueOf(Topics.none(brokers).clusterId()));
        Checkpoints checkpoints = new Checkpoints(store);
        Draft draft = begin(offers, checkpoints.base(order.isFull()));
        try {
            if (order.isFull()) {
                checkpoints.noteFull(draft.run());
            }
            return save(offers, draft, checkpoints);
        } catch (UnwrittenException refusal) {
            if (order.keepWithinMs().isPresent()) {
                attempt("no room is made in the store", () -> makeRoom(refusal.key()));
            }
            throw refusal;
        }
    }

    private Result save(Offers offers, Draft draft, Checkpoints checkpoints) throws IOException, InterruptedException {
        long copiedBytes = new Passes(offers, job(), draft, checkpoints, order.bytesPerSecond()).run();
        draft.checkAndRepack();
        Point point = draft.toPoint();
        checkpoints.finish(draft.run(), point);
        Outline outline = point.outline();
        job().say("Saved the " + (outline.isComplete() ? "" : "INCOMPLETE ") + "point " + Shown.time(outline.timeMs())
                + ": "
                + Words.some(outline.topicIds().size(), "topic") + ", " + Words.some(outline.partitions(), "partition")
                + " and "
                + Words.some(point.groups().size(), "group") + ". New: " + Shown.bytes(copiedBytes) + " of "
                + Shown.bytes(outline.bytes()) + ".");
        if (outline.isComplete()) {
            tellCluster(point);
            prune(point);
        }
        return new Result(outline, copiedBytes, draft.tally.missedOffsets());
    }

    private Job job() {
        return store.job();
    }

    private Draft begin(Offers offers, Point base) throws IOException, InterruptedException {
        var run = new RunId(job().clock().nowMs(), job().random().nextInt());
        Set<String> forbidden = new TreeSet<>();
        List<TopicFacts> topics =
                job().ask(() -> new TopicSurvey(brokers, job(), base, forbidden::add).read(order.selection()::has));
        if (topics.isEmpty()) {
            job().say(
                            "There is no topic to save. If you expect some, check --topics, --exclude and the user's rights.");
        }
        Set<String> gone = new TreeSet<>(base.outline().topicIds().keySet());
        topics.forEach(topic -> gone.remove(topic.name()));
        if (!gone.isEmpty()) {
            job().say("These topics of the last run are now deleted, left out, or hidden from the user: "
                    + Names.shown(gone) + ".");
        }
        SavedAccess access = job().ask(offers::access);
        SavedStock stock = new SourceStock(offers, store, order.selection(), topics).take(base.outline(), access);
        Draft draft = new Draft(run, store, base, topics, access, stock);
        forbidden.forEach(draft::lack);
        return draft;
    }

    /** Commits the point's ends, from which the cluster knows the backup's lag and age. */
    private void tellCluster(Point point) throws InterruptedException {
        try {
            job().insist(() -> commit(point));
        } catch (IOException failure) {
            job().say("The cluster cannot watch the age of this backup: " + failure.getMessage());
        }
    }

    private void commit(Point point) throws IOException {
        String action = "commit offsets for the group " + BackupMark.GROUP;
        int coordinator = LastingException.check(action, Groups.coordinatorOf(brokers, BackupMark.GROUP));
        long maxAgeMs = order.maxAgeMs().isPresent() ? order.maxAgeMs().get() : lastMaxAgeMs(coordinator, action);
        String mark = markOf(point.outline(), maxAgeMs).metadata();
        List<GroupOffsets.Offset> ends = new ArrayList<>();
        for (SavedTopic topic : point.topics()) {
            for (int i = 0; i < topic.logs().size(); i++) {
                ends.add(new GroupOffsets.Offset(
                        new TopicPartition(topic.name(), i),
                        topic.facts().id(),
                        topic.logs().get(i).endOffset(),
                        mark));
            }
        }
        Map<String, Uuid> live = Topics.ids(Topics.all(brokers));
        ends.removeIf(end -> !end.topicId().equals(live.get(end.partition().topic())));
        try {
            job().writerTo(brokers)
                    .storeOffsets(BackupMark.GROUP, false, ends, TargetWriter.OffsetRule.ALWAYS)
                    .orThrow();
        } catch (LastingException refused) {
            throw new LastingException("cannot " + action + ": " + refused.getMessage());
        }
    }

    private BackupMark markOf(Outline point, long maxAgeMs) {
        Map<Boolean, List<String>> names = point.stock().gaps().stream()
                .filter(gap -> !gap.isAmong(order.selection().accepted()))
                .collect(Collectors.partitioningBy(
                        SourceStock::needsWarning, Collectors.mapping(Gap::name, Collectors.toList())));
        return new BackupMark(point.timeMs(), maxAgeMs, names.get(true), names.get(false));
    }

    private long lastMaxAgeMs(int coordinator, String action) throws IOException {
        var reply = GroupOffsets.commitsOf(brokers, coordinator, List.of(BackupMark.GROUP))
                .get(BackupMark.GROUP);
        return BackupMark.newest(LastingException.check(action, reply).stream().map(GroupOffsets.Row::offset))
                .map(BackupMark::maxAgeMs)
                .orElse(BackupMark.NO_LIMIT);
    }

    /**
     * The points go last. So their objects stay until the next repacking, for a restore or a run that has just begun with
     * them. A point without topics may come from a lost right, and replaces none.
     */
    private void prune(Point newest) throws InterruptedException {
        if (order.keepWithinMs().isEmpty() || newest.topics().isEmpty()) {
            return;
        }
        if (order.isFull() || newest.repackedMs() == newest.outline().timeMs()) {
            attempt("the point is saved, but unused objects are not deleted", new Pruning(store)::deleteUnused);
        }
        attempt(
                "the point is saved, but old points are not deleted",
                () -> deletePointsBefore(newest.outline(), Pruning.Room.ENOUGH));
    }

    /** Prunes without a new point, which a full store cannot take. Ages count from the last complete one. */
    private void makeRoom(String refusedKey) throws IOException, InterruptedException {
        for (String key : store.keys(RunId.POINTS).reversed()) {
            Optional<Outline> complete = store.outline(key)
                    .filter(point -> point.isComplete() && !point.topicIds().isEmpty());
            if (complete.isPresent()) {
                attempt("old points are not deleted", () -> deletePointsBefore(complete.get(), Pruning.Room.NONE));
                break;
            }
        }
        // A point or checkpoint may yet arrive, and then needs the run's objects.
        boolean mayBeNamed = refusedKey.startsWith(RunId.POINTS) || refusedKey.startsWith(RunId.CHECKPOINTS);
        new Pruning(store).deleteUnused(key -> !mayBeNamed && RunId.in(key).equals(RunId.in(refusedKey)));
    }

    private void deletePointsBefore(Outline newest, Pruning.Room room) throws IOException, InterruptedException {
        Set<Long> usedMs = new HashSet<>(job().ask(() -> pointsInUse(newest)));
        usedMs.addAll(newest.stock().formerPointsMs());
        new Pruning(store).deleteOldPoints(newest.timeMs(), order.keepWithinMs().orElseThrow(), usedMs, room);
    }

    /** The times of the points that unfinished restores in this cluster need. Their topics are in no point. */
    private Set<Long> pointsInUse(Outline newest) throws IOException {
        Map<String, Uuid> unsaved = Topics.ids(Topics.all(brokers));
        newest.topicIds().forEach(unsaved::remove);
        return LiveTopic.ask(brokers, unsaved).stream()
                .flatMap(reply -> reply.value().unfinished().stream())
                .map(TopicMirror.Source::createdMs)
                .collect(Collectors.toSet());
    }

    private void attempt(String outcome, Patience.Action deletion) throws InterruptedException {
        try {
            deletion.run();
        } catch (IOException failure) {
            job().problem(outcome + ": " + RefusalReason.of(failure));
        }
    }
}
