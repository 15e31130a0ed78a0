package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.format.SavedAccess;
import io.ottla.broker.cli.backup.format.SavedStock;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.cli.backup.store.UnwrittenException;
import io.ottla.broker.cli.backup.upkeep.Pruning;
import io.ottla.broker.mirror.transfer.LiveTopic;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** One run of {@code ottla backup create}. The point is incomplete if the job has problems by then. */
public record Backup(BrokerCalls brokers, BackupStore store, Order order, MirrorDelays delays) {

    /** Asks a leader about its mirrors. */
    @FunctionalInterface
    public interface MirrorDelays {
        /** The returned function tells why a partition may lack records of its source; empty if it keeps up. */
        Function<TopicPartition, Optional<String>> at(BrokerCalls brokers, int leader);
    }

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
        /** The gaps that fail the command, though its point is complete and replaces old points. */
        public List<Gap> failingGaps(Set<String> accepted) {
            return point.stock().gaps().stream()
                    .filter(gap -> point.isComplete() && SourceStock.failsRun(gap) && !gap.isAmong(accepted))
                    .toList();
        }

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
        Begun begun = begin(offers, checkpoints.base(order.isFull()));
        try {
            if (order.isFull()) {
                checkpoints.noteFull(begun.draft().run());
            }
            return save(offers, begun, checkpoints);
        } catch (UnwrittenException refusal) {
            if (order.keepWithinMs().isPresent()) {
                attempt("no room is made in the store", () -> makeRoom(refusal.key()));
            }
            throw refusal;
        }
    }

    /** A run before its copying. */
    private record Begun(Outline base, Draft draft, SourceStock inventory) {}

    private Result save(Offers offers, Begun begun, Checkpoints checkpoints) throws IOException, InterruptedException {
        Draft draft = begun.draft();
        Map<String, Uuid> idsAtStart =
                draft.topics().stream().collect(Collectors.toMap(TopicFacts::name, TopicFacts::id));
        long copiedBytes = new Passes(offers, job(), draft, checkpoints, order).run();
        // To the copying, a topic that is hidden meanwhile looks deleted.
        new DeniedTopics(offers, job(), order.selection()).check(idsAtStart, Set.of(), draft);
        begun.inventory().finish(begun.base(), draft);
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
            tellCluster(offers, point);
            prune(point);
        } else if (outline.stock().gaps().stream().anyMatch(Gap::spoilsPoint)) {
            tellCluster(offers, point);
        }
        return new Result(outline, copiedBytes, draft.tally.missedOffsets());
    }

    private Job job() {
        return store.job();
    }

    private Begun begin(Offers offers, Point base) throws IOException, InterruptedException {
        var run = new RunId(job().clock().nowMs(), job().random().nextInt());
        Set<String> forbidden = new TreeSet<>();
        TopicSurvey.Result survey =
                job().ask(() -> new TopicSurvey(brokers, job(), base, forbidden::add).read(order.selection()::has));
        List<TopicFacts> topics = survey.topics();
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
        var inventory = new SourceStock(offers, store, order.selection(), topics);
        SavedStock stock = inventory.take(base.outline(), access);
        if (topics.isEmpty() && stock.gaps().stream().anyMatch(this::explainsNoTopics)) {
            job().problem("the point has no topic, since --topics matches none or the user may not see them");
        }
        Draft draft = new Draft(run, store, base, topics, access, stock);
        forbidden.forEach(draft::lack);
        for (Gap gap : stock.gaps()) {
            if (gap.is(Gap.Kind.DELAYED) && !gap.isAmong(order.selection().accepted())) {
                draft.lack(gap.subject());
                job().problem(gap.sentence());
            }
        }
        draft.addGaps(new MirrorCheck(
                        brokers,
                        delays,
                        job(),
                        survey.mirrorSources(),
                        order.selection().accepted())
                .run());
        // A run that copies all records anew has an empty base.
        Point last = base.outline().stock().isTaken() || !base.topics().isEmpty()
                ? base
                : lastPoint().orElse(base);
        draft.setGroups(last.groups());
        new DeniedTopics(offers, job(), order.selection()).check(DeniedTopics.idsIn(last.outline()), forbidden, draft);
        return new Begun(base.outline(), draft, inventory);
    }

    private boolean explainsNoTopics(Gap gap) {
        return (gap.is(Gap.Kind.HIDDEN_TOPICS) || gap.is(Gap.Kind.UNMATCHED_TOPICS))
                && !gap.isAmong(order.selection().accepted());
    }

    private Optional<Point> lastPoint() throws IOException, InterruptedException {
        for (String key : store.keys(RunId.POINTS).reversed()) {
            try {
                return Optional.of(store.point(key));
            } catch (DamageException damage) {
                // An earlier point serves as well.
            }
        }
        return Optional.empty();
    }

    /** Commits the point's ends, from which the cluster knows the backup's lag and age. */
    private void tellCluster(Offers offers, Point point) throws InterruptedException {
        // Each Kafka has this API. A service such as Azure Event Hubs would not list the backup's group.
        if (!offers.has(ApiKey.DESCRIBE_ACLS, 0)) {
            job().say("This service cannot watch the age of the backup. Use 'ottla backup list --max-age'.");
            return;
        }
        try {
            job().insist(() -> commit(point));
        } catch (IOException failure) {
            String unwatched = Gap.Kind.UNWATCHED.id();
            if (!order.selection().accepted().contains(unwatched)) {
                job().problem("the point is saved, but the cluster cannot watch the age of this backup: "
                        + failure.getMessage() + ". If 'ottla backup list --max-age' watches it, add: --accept "
                        + unwatched);
            }
        }
    }

    private void commit(Point point) throws IOException {
        String action = "commit offsets for the group " + BackupMark.GROUP;
        int coordinator = LastingException.check(action, Groups.coordinatorOf(brokers, BackupMark.GROUP));
        boolean isComplete = point.outline().isComplete();
        Optional<BackupMark> last =
                isComplete && order.maxAgeMs().isPresent() ? Optional.empty() : lastMark(coordinator, action);
        if (!isComplete && last.isEmpty()) {
            return;
        }
        long maxAgeMs =
                order.maxAgeMs().or(() -> last.map(BackupMark::maxAgeMs)).orElse(BackupMark.NO_LIMIT);
        // An incomplete point brings only its gaps, and the backup goes on ageing. The mark with the latest time
        // counts.
        long pointMs =
                isComplete ? point.outline().timeMs() : last.orElseThrow().pointMs() + 1;
        String mark = markOf(point.outline(), pointMs, maxAgeMs).metadata();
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

    private BackupMark markOf(Outline point, long pointMs, long maxAgeMs) {
        Map<Boolean, List<String>> names = point.stock().gaps().stream()
                .filter(gap -> !gap.isAmong(order.selection().accepted()))
                .sorted(Comparator.comparing(gap -> !gap.spoilsPoint()))
                .collect(Collectors.partitioningBy(
                        SourceStock::needsWarning, Collectors.mapping(Gap::name, Collectors.toList())));
        return new BackupMark(pointMs, maxAgeMs, names.get(true), names.get(false));
    }

    private Optional<BackupMark> lastMark(int coordinator, String action) throws IOException {
        var reply = GroupOffsets.commitsOf(brokers, coordinator, List.of(BackupMark.GROUP))
                .get(BackupMark.GROUP);
        return BackupMark.newest(LastingException.check(action, reply).stream().map(GroupOffsets.Row::offset));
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
