package io.ottla.controller.driver;

import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.ImageListener;
import io.ottla.controller.Pauses;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.raft.RaftInput;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.record.Checkpoint;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running controller: a thread that takes part in the quorum, and publishes the image of all committed records.
 * While it leads, its {@link Leadership} decides commands. {@link ControllerStart} creates it. Any thread may call the
 * methods of {@link Controller} and {@link QuorumMember}; all state belongs to the loop's thread.
 */
final class ControllerLoop implements Controller, QuorumMember {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerLoop.class);

    /** The highest number of messages of other nodes in one turn. */
    private static final int MESSAGES_MAX = 100;

    /** The interval at which files that are due for deletion are removed. */
    private static final long DELETION_INTERVAL_MS = 10_000;

    /**
     * How long {@link #close} waits for the controller's thread after a failure. In {@code onFatal}, the controller's
     * thread may itself wait for the closing thread. The limit ends this deadlock.
     */
    private static final long CLOSE_AFTER_FAILURE_MAX_MS = 1_000;

    private static final long FOR_EVER = 0;

    private static final ApiError STOPPED = new ApiError(ErrorCode.NOT_CONTROLLER, "The controller has stopped.");
    private static final ApiError NOT_ACTIVE =
            new ApiError(ErrorCode.NOT_CONTROLLER, "This node is not the active controller.");
    static final ApiError DEPOSED = new ApiError(
            ErrorCode.NOT_CONTROLLER,
            "This node lost the leadership of the metadata quorum, and does not know if the change will last.");
    static final ApiError OVERLOADED =
            new ApiError(ErrorCode.REQUEST_TIMED_OUT, "Too many commands wait for the controller. Try again later.");
    private static final ApiError FAILED =
            new ApiError(ErrorCode.KAFKA_STORAGE_ERROR, "The controller has stopped after an error.");

    private final ControllerSettings settings;
    private final ControllerEnvironment environment;
    private final Inbox inbox;
    private final Thread thread;

    // Used by the controller's thread only.
    private final MetadataLog log;
    private final Quorum quorum;
    private final VoterChanges voterChanges;
    private final OwnVote ownVote;
    private final ControllerActivation activation;
    private final SnapshotStore store;
    private final SnapshotWriter snapshots;
    private final SnapshotSchedule schedule;
    private final ImagePublisher published;
    private final LoopClock clock;
    private Optional<Leadership> active = Optional.empty();

    /** Reads committed records from the log. Empty while this node publishes its own decisions. */
    private Optional<MetadataReplay> reading;

    private long nextDeletionMs;

    // Written by the controller's thread, read by all.
    private volatile QuorumView quorumView;
    private volatile boolean failed;

    /** Creates the controller without starting its thread. */
    ControllerLoop(ControllerParts parts) {
        this.settings = parts.settings();
        this.environment = parts.environment();
        this.inbox = parts.inbox();
        this.log = parts.log();
        this.quorum = parts.quorum();
        this.voterChanges = parts.voterChanges();
        this.ownVote = parts.ownVote();
        this.activation = parts.activation();
        this.reading = Optional.of(parts.committed());
        this.store = parts.store();
        this.snapshots = parts.snapshots();
        this.schedule = parts.schedule();
        this.published = new ImagePublisher(
                inbox,
                parts.committed().builder().visible(),
                environment.rules().budget());
        this.quorumView = quorum.view();
        this.clock = new LoopClock(environment.clockMs(), System::nanoTime, this::clockWasSet);
        this.thread = new Thread(this::run, "ottla-controller-" + settings.nodeId());
        inbox.ownedBy(thread);
    }

    /**
     * Joins the quorum, on the thread that starts the controller. If this node is the only voter, it is active
     * afterwards, and has written the first records of its epoch in one sync.
     */
    void join(Voter self, long nowMs) throws IOException {
        quorum.start(self, nowMs);
        quorumView = quorum.view();
        becomeActive(nowMs);
        commit(nowMs);
    }

    Inbox inbox() {
        return inbox;
    }

    void start() {
        thread.start();
    }

    @Override
    public <R> void submit(Command<R> command, CommandReply<R> reply) {
        PendingCommand<R> pending = new PendingCommand<>(command, reply);
        if (!inbox.offer(pending)) {
            pending.refuse(inbox.isStopping() ? STOPPED : OVERLOADED);
        } else if (inbox.isClosed()) {
            // The thread may or may not have taken the command before it ended; refusing twice is harmless.
            pending.refuse(STOPPED);
        }
    }

    @Override
    public void take(RaftInput event) {
        inbox.offer(event);
    }

    @Override
    public void change(VoterChange change, Consumer<ApiError> reply) {
        if (inbox.isStopping()) {
            reply.accept(new ApiError(ErrorCode.NOT_LEADER_OR_FOLLOWER, null));
        } else {
            inbox.offer(new VoterEvent.Requested(change, reply));
        }
    }

    @Override
    public void reached(ReplicaKey voter, Optional<VersionRange> kraftVersions) {
        inbox.offer(new VoterEvent.Reached(voter, kraftVersions));
    }

    @Override
    public void answered(VoterChange change, ApiError result) {
        inbox.offer(new VoterEvent.Answered(change, result));
    }

    @Override
    public ClusterImage image() {
        return published.image();
    }

    @Override
    public void addListener(ImageListener listener) {
        inbox.offer(listener);
    }

    @Override
    public Set<Uuid> deletedTopics() {
        return mentionedIds().deletedTopics();
    }

    @Override
    public Map<Uuid, Integer> epochsOfDeletedTopics() {
        return mentionedIds().epochsOfDeletedTopics();
    }

    private MentionedIds mentionedIds() {
        return MentionedIds.readOrWarn(environment.disk(), new MetadataFolder(settings.metadataLogDir()));
    }

    @Override
    public QuorumInfo quorum() {
        return quorumView.at(environment.clockMs().getAsLong());
    }

    @Override
    public SortedMap<String, Short> finalizedFeatures() {
        ClusterImage known = published.image();
        // At first, a node knows only the level of kraft.version. With this level alone, the cluster would look old.
        return known.features().metadataVersion().isEmpty()
                ? Collections.emptySortedMap()
                : environment.rules().features().effectiveLevels(known.features(), quorumView.kraftVersion());
    }

    @Override
    public void close() {
        inbox.stop();
        boolean interrupted = false;
        boolean waiting = Thread.currentThread() != thread;
        while (waiting) {
            try {
                thread.join(failed ? CLOSE_AFTER_FAILURE_MAX_MS : FOR_EVER);
                waiting = false;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            long nowMs = clock.read();
            while (!isOver(nowMs)) {
                int taken = turn(nowMs);
                // A turn may take long, as on a slow disk.
                nowMs = clock.read();
                if (taken == 0) {
                    long sleepMs = Math.clamp(nextDeadlineMs() - nowMs, 0, Pauses.SLEEP_MAX_MS);
                    inbox.sleep(sleepMs);
                    nowMs = clock.readAfterSleep(sleepMs);
                }
            }
            stop(clock.read());
            LOG.info("Node {} has closed its metadata log at offset {}", settings.nodeId(), published.appliedOffset());
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        } finally {
            refuseRest();
        }
    }

    /**
     * Moves the running timeouts of brokers and of the quorum by {@code byMs}, the change of the time of day. Otherwise
     * they would end early or late. A pause of this thread counts as such a change.
     */
    void clockWasSet(long byMs) {
        quorum.clock().otherWasSet(byMs);
        active.ifPresent(leading -> leading.clockWasSet(byMs));
    }

    /** Tells if the thread may end. A leader resigns first, so that the other voters soon elect a new one. */
    boolean isOver(long nowMs) throws IOException {
        boolean hasBacklog = active.isPresent() && active.get().hasBacklog();
        if (!inbox.isStopping() || inbox.hasCommands() || hasBacklog) {
            return false;
        }
        step(new RaftInput.Resign(), nowMs);
        return !quorum.isHandingOver();
    }

    /** Gives up the leadership, if this node has it, and closes the log. */
    void stop(long nowMs) throws IOException {
        quorum.step(new RaftInput.Resign(), nowMs);
        endLostLeadership();
        log.close();
    }

    /**
     * Runs one turn: takes messages, decides waiting commands, runs timers, syncs, publishes what is committed and
     * sends the replies. Returns the number of messages and commands that it took.
     */
    int turn(long nowMs) throws IOException {
        int taken = receive(nowMs);
        published.addNewListeners();
        taken += active.isPresent() ? active.get().decide(inbox, nowMs) : refuseCommands();
        runTimers(nowMs);
        commit(nowMs);
        voterChanges.settle(nowMs);
        ownVote.run(quorum.isUpToDate(published.image().applied()), nowMs);
        if (snapshots.settle(nowMs)) {
            step(new RaftInput.Trimmed(store.latest().orElseThrow(), log.startOffset()), nowMs);
        }
        beginSnapshotIfDue(nowMs);
        return taken;
    }

    /** Passes messages to the quorum. Stops when a message has staged records, because they must be written first. */
    private int receive(long nowMs) throws IOException {
        if (quorum.isDue(nowMs)) {
            step(new RaftInput.Tick(), nowMs);
        }
        int count = 0;
        while (count < MESSAGES_MAX && !log.hasStaged()) {
            RaftInput message = inbox.pollMessage();
            if (message == null) {
                break;
            }
            step(message, nowMs);
            count++;
        }
        VoterEvent event = log.hasStaged() ? null : inbox.pollVoterEvent();
        if (event == null) {
            return count;
        }
        switch (event) {
            case VoterEvent.Answered answer -> ownVote.take(answer);
            case VoterEvent.ForLeader request -> {
                voterChanges.take(request, nowMs);
                stepped(nowMs);
            }
        }
        return count + 1;
    }

    private void step(RaftInput input, long nowMs) throws IOException {
        quorum.step(input, nowMs);
        stepped(nowMs);
    }

    private void stepped(long nowMs) {
        endLostLeadership();
        voterChanges.endLostLeadership();
        if (active.isPresent() && log.hasStaged()) {
            active.get().appended(nowMs);
        }
        quorumView = quorum.view();
    }

    /**
     * Refuses the uncommitted commands of a lost leadership. Must run before the next message is processed. After that
     * message, the high watermark may count records of another leader. This node's lost decisions would then
     * look committed.
     */
    private void endLostLeadership() {
        if (active.isPresent()
                && !(quorum.isLeader() && quorum.epoch() == active.get().epoch())) {
            publishDecided(active.get());
            active.get().refuseAll(DEPOSED);
            active = Optional.empty();
            reading = reading.or(() -> Optional.of(MetadataReplay.from(published.image())));
            if (!inbox.isStopping()) {
                LOG.info("Controller {} no longer leads the metadata quorum", settings.nodeId());
            }
        }
    }

    /**
     * Begins to decide commands, if this node leads and knows all that earlier leaders have decided. Returns true if it
     * has begun.
     */
    private boolean becomeActive(long nowMs) throws IOException {
        if (active.isPresent() || !quorum.mayDecide(appliedEnd(reading.orElseThrow()))) {
            return false;
        }
        active = Optional.of(activation.begin(reading.orElseThrow().builder().copy(), nowMs));
        return true;
    }

    private static long appliedEnd(MetadataReplay replay) {
        return replay.builder().image().applied().offset() + 1;
    }

    private int refuseCommands() {
        int count = 0;
        for (PendingCommand<?> pending = inbox.poll(); pending != null; pending = inbox.poll()) {
            pending.refuse(NOT_ACTIVE);
            count++;
        }
        return count;
    }

    private void runTimers(long nowMs) throws IOException {
        if (active.isPresent()) {
            active.get().runTimers(nowMs);
        }
        // If the clock was set back, the next deletion must not wait longer than usual.
        nextDeletionMs = Math.min(nextDeletionMs, nowMs + DELETION_INTERVAL_MS);
        if (nowMs >= nextDeletionMs) {
            log.deleteDue(nowMs);
            nextDeletionMs = nowMs + DELETION_INTERVAL_MS;
        }
    }

    /** The time of the next turn, if no message arrives before. */
    long nextDeadlineMs() {
        long snapshotMs = isSnapshotPossible() ? schedule.nextMs(published.appliedOffset()) : Long.MAX_VALUE;
        long timers = Math.min(active.map(Leadership::nextDeadlineMs).orElse(Long.MAX_VALUE), snapshotMs);
        long quorumMs =
                Math.min(quorum.nextDeadlineMs(), Math.min(voterChanges.nextDeadlineMs(), ownVote.nextDeadlineMs()));
        return Math.min(Math.min(timers, quorumMs), nextDeletionMs);
    }

    /** Writes and syncs what is staged, and publishes what is committed. */
    private void commit(long nowMs) throws IOException {
        do {
            active.ifPresent(leading -> leading.endBurst(log.nextOffset()));
            while (log.hasStaged()) {
                log.write();
                quorum.written(nowMs);
                log.sync();
                quorum.synced(nowMs);
            }
            endLostLeadership();
            if (active.isPresent()) {
                publishDecided(active.get());
            } else {
                publishRead(reading.orElseThrow());
            }
        } while (becomeActive(nowMs));
        published.caughtUp(
                active.isPresent() || quorum.isUpToDate(published.image().applied()));
    }

    /**
     * Publishes the committed decisions of this node, and sends the replies. The decisions of a {@link Burst} share one
     * sync of the log.
     */
    private void publishDecided(Leadership leading) {
        for (Optional<Burst> next = leading.nextCommitted(quorum.highWatermark());
                next.isPresent();
                next = leading.nextCommitted(quorum.highWatermark())) {
            Burst burst = next.get();
            if (burst.delta().isPresent()) {
                publish(burst.image(), burst.delta().get(), burst.appendedMs());
                reading = Optional.empty();
            }
            leading.release();
        }
    }

    /** Publishes a new snapshot from the leader, if there is one, and the newly committed records in the log. */
    private void publishRead(MetadataReplay before) throws IOException {
        MetadataReplay replay = before;
        Optional<MetadataReplay> installed = quorum.takeInstalled();
        if (installed.isPresent()) {
            replay = installed.get();
            reading = installed;
            ClusterImage snapshot = replay.builder().visible();
            publish(snapshot, ImageDelta.between(published.image(), snapshot), replay.lastTimestampMs());
        }
        if (quorum.highWatermark() > appliedEnd(replay)) {
            log.read(appliedEnd(replay), quorum.highWatermark(), replay);
            ClusterImage after = replay.builder().visible();
            publish(after, replay.builder().takeDelta(published.image()), replay.lastTimestampMs());
        }
    }

    private void publish(ClusterImage after, ImageDelta delta, long recordMs) {
        quorumView = quorum.view();
        published.publish(after, delta, recordMs);
    }

    private void beginSnapshotIfDue(long nowMs) {
        long offset = published.appliedOffset();
        if (isSnapshotPossible() && schedule.isDue(log.appendedBytes(), offset, nowMs)) {
            schedule.started(log.appendedBytes(), offset, nowMs);
            snapshots.begin(published.image(), snapshotHeader(), nowMs);
        }
    }

    /** The header of a snapshot of the present image. */
    Checkpoint.Header snapshotHeader() {
        return new Checkpoint.Header(published.lastRecordMs(), quorum.forSnapshot(published.appliedOffset() + 1));
    }

    private boolean isSnapshotPossible() {
        boolean isInTransaction =
                reading.map(replay -> replay.builder().inTransaction()).orElse(false);
        return !snapshots.isRunning() && !isInTransaction;
    }

    private void fail(Throwable cause) {
        LOG.error("Controller {} stops after an error: {}", settings.nodeId(), cause.toString());
        inbox.stop();
        active.ifPresent(leading -> leading.refuseAll(FAILED));
        log.abandon();
        failed = true;
        environment.onFatal().accept(cause);
    }

    void refuseRest() {
        inbox.close();
        for (PendingCommand<?> pending = inbox.poll(); pending != null; pending = inbox.poll()) {
            pending.refuse(STOPPED);
        }
        voterChanges.stop();
        for (VoterEvent event = inbox.pollVoterEvent(); event != null; event = inbox.pollVoterEvent()) {
            if (event instanceof VoterEvent.Requested requested) {
                requested.reply().accept(new ApiError(ErrorCode.NOT_LEADER_OR_FOLLOWER, null));
            }
        }
    }
}
