package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.job.Gauge;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Fills a {@link Draft} from the cluster, in the order that the package's description gives. For one use. */
final class Passes {
    private static final int PASSES_MAX = 5;

    private final BrokerCalls brokers;
    private final Job job;
    private final Offers offers;
    private final Draft draft;
    private final Checkpoints checkpoints;
    private final long bytesPerSecond;
    private final Selection selection;
    private final Copier copier;
    private final long beganMs;
    private long checkpointMs;
    private long copiedBytes;
    private long copiedOffsets;

    /** The time at which the throttle allows all bytes so far. */
    private double allowedMs;

    Passes(Offers offers, Job job, Draft draft, Checkpoints checkpoints, Backup.Order order) {
        this.brokers = offers.brokers();
        this.job = job;
        this.offers = offers;
        this.draft = draft;
        this.checkpoints = checkpoints;
        this.bytesPerSecond = order.bytesPerSecond();
        this.selection = order.selection();
        this.copier =
                new Copier(brokers, job, (int) Math.min(job.limits().requestBytes(), bytesPerSecond), this::store);
        this.beganMs = job.clock().steadyMs();
        this.checkpointMs = beganMs;
        this.allowedMs = (double) beganMs;
    }

    /** Returns the number of copied bytes. */
    long run() throws IOException, InterruptedException {
        dropBloatedCopies();
        boolean isOvertaken = true;
        for (int passes = 0; isOvertaken && passes < PASSES_MAX; passes++) {
            isOvertaken = pass();
        }
        if (isOvertaken) {
            job.say("The cluster deletes records while they are copied, so a restored group may miss some.");
        }
        draft.tally.tell(job::say);
        Map<String, List<String>> failed = new TreeMap<>();
        for (LogTask task : draft.tasks(each -> each.step() == LogTask.Step.FAILED)) {
            failed.computeIfAbsent(task.fault(), first -> new ArrayList<>()).add(task.name.toString());
        }
        failed.forEach(
                (fault, names) -> job.problem("the point lacks records of " + Names.shown(names) + ": " + fault));
        return copiedBytes;
    }

    /** A copy keeps the records that compaction has removed. It begins anew once it has twice the size of its log. */
    private void dropBloatedCopies() throws IOException, InterruptedException {
        List<LogTask> large = draft.tasks(
                task -> task.compacts() && task.toSaved().bytes() > job.limits().requestBytes());
        Map<TopicPartition, Long> sizes = job.ask(
                () -> offers.sizesOf(large.stream().map(task -> task.name).toList()));
        for (LogTask task : large) {
            if (task.toSaved().bytes() / 2 > sizes.getOrDefault(task.name, Long.MAX_VALUE)) {
                task.beginAnew(Remark.COMPACTED);
            }
        }
    }

    /** Returns true if a log's start has moved since the groups' offsets were read. */
    private boolean pass() throws IOException, InterruptedException {
        List<LogTask> all = draft.tasks(any -> true);
        all.forEach(LogTask::beginPass);
        copier.locate(all);
        long movedStarts = draft.tally.movedStarts();
        try {
            job.insist(this::readGroups);
        } catch (IOException failure) {
            draft.lack(Outline.GROUPS);
            job.problem("the point has older offsets, or none, for some groups: " + failure.getMessage());
        }
        Set<Long> undecided = job.ask(offers::undecidedProducers);
        job.insist(copier::learnLeaders);
        Predicate<LogTask> hasSchemas = task -> task.name.topic().equals(SchemaTopic.NAME);
        copier.copy(draft.tasks(hasSchemas.negate()), undecided);
        copier.copy(draft.tasks(hasSchemas), undecided);
        draft.topics().stream().filter(copier::isDeleted).forEach(draft::drop);
        return draft.tally.movedStarts() > movedStarts;
    }

    private void readGroups() throws IOException {
        GroupSurvey survey = new GroupSurvey(brokers, draft.topics(), selection, draft.groups());
        try {
            draft.setGroups(survey.read());
            draft.addGaps(survey.unlisted());
        } catch (IOException failure) {
            draft.setGroups(survey.completedBy(draft.groups()));
            draft.addGaps(survey.denials());
            throw failure;
        }
    }

    private void store(LogTask.Taken taken) throws IOException, InterruptedException {
        draft.add(taken);
        int bytes = taken.batches().stream().mapToInt(ByteBuffer::remaining).sum();
        copiedBytes += bytes;
        copiedOffsets += taken.toOffset() - taken.fromOffset();
        job.measure(this::progress);
        if (job.clock().steadyMs() - checkpointMs >= job.limits().checkpointMs()) {
            checkpoints.store(draft.run(), draft.toPoint());
            checkpointMs = job.clock().steadyMs();
        }
        throttle(bytes);
    }

    /** A wait for other reasons earns at most the bytes of one second. */
    private void throttle(int bytes) throws InterruptedException {
        long steadyMs = job.clock().steadyMs();
        allowedMs = Math.max(allowedMs, steadyMs - 1_000.0) + bytes * 1_000.0 / bytesPerSecond;
        if ((long) allowedMs > steadyMs) {
            job.clock().sleep((long) allowedMs - steadyMs);
        }
    }

    private Gauge.Reading progress() {
        List<LogTask> left = draft.tasks(task -> !task.isOver());
        long perSecond = copiedBytes * 1_000 / Math.max(1, job.clock().steadyMs() - beganMs);
        long offsetsLeft = left.stream().mapToLong(LogTask::offsetsLeft).sum();
        String text = "copied " + Shown.bytes(copiedBytes) + ", " + Shown.bytes(perSecond) + "/s; "
                + Words.some(offsetsLeft, "offset") + " left in "
                + Words.some(left.size(), "partition");
        return new Gauge.Reading(copiedOffsets, copiedOffsets + offsetsLeft, text);
    }
}
