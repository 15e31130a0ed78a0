package io.ottla.controller.driver;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.VoterFacts;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.LogBatch;
import io.ottla.controller.raft.OtherHistoryException;
import io.ottla.controller.raft.RaftCore;
import io.ottla.controller.raft.RaftInput;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.Ready;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Role;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterHistory;
import io.ottla.controller.raft.VoterSet;
import io.ottla.controller.record.Checkpoint;
import io.ottla.controller.record.ControlRecords;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to the disk and sends to other nodes what {@link RaftCore} asks for. Owned by the controller's thread.
 *
 * <p>New batches of the log are only staged in memory. The caller writes and syncs them before it passes the next
 * message to {@link #step}.
 */
final class Quorum {
    private static final Logger LOG = LoggerFactory.getLogger(Quorum.class);

    /**
     * The lowest level of {@code kraft.version} that this build supports; {@link #KRAFT_VERSION_MAX} is the highest.
     */
    static final short KRAFT_VERSION_MIN = 0;

    static final short KRAFT_VERSION_MAX = 1;

    private final RaftCore core;
    private final VoterFiles files;
    private final MetadataLog log;
    private final SnapshotTransfer snapshots;
    private final Outbox outbox;
    private final SteadyClock clock = new SteadyClock();
    private final VoterReports reports = new VoterReports();
    private final QuorumAdvice advice = new QuorumAdvice();
    private final FormerLeader formerLeader = new FormerLeader();
    private final LogActivity activity;

    /**
     * The voters and {@code kraft.version}, from the log. Static voters come from the settings. Take the endpoints of
     * voters from here, not from the core: the core may still have older endpoints of this node.
     */
    private QuorumHistory history;

    /** True after {@link #raiseKraftVersion}, until the core knows the voters' new directory ids. */
    private boolean hasNewKeys;

    private Optional<MetadataReplay> installed = Optional.empty();
    private long deadlineMs;

    /** The last epoch in which a {@link RaftMessage.Contradiction} was logged, so that each epoch logs one. */
    private int warnedEpoch;

    private Voter self;

    /** The latest high watermark that a leader has told this node, with the epoch of that leader. */
    private OffsetAndEpoch leaderCommitted = OffsetAndEpoch.NOTHING;

    Quorum(
            RaftCore core,
            QuorumHistory history,
            VoterFiles files,
            MetadataLog log,
            SnapshotTransfer snapshots,
            Outbox outbox) {
        this.core = core;
        this.history = history;
        this.files = files;
        this.log = log;
        this.snapshots = snapshots;
        this.outbox = outbox;
        this.activity = new LogActivity(log.nextOffset(), System::nanoTime);
    }

    /** Creates the voter entry of this node for a dynamic quorum. */
    static Voter self(ReplicaKey key, List<ListenerEndpoint> listeners) {
        List<Voter.Endpoint> endpoints = listeners.stream()
                .map(listener -> new Voter.Endpoint(listener.listener(), listener.host(), listener.port()))
                .toList();
        return new Voter(key, endpoints, KRAFT_VERSION_MIN, KRAFT_VERSION_MAX);
    }

    /**
     * Joins the quorum. If this node is the only voter, it leads at once, and stages the first batch of its epoch.
     *
     * @param self this node with its present endpoints
     */
    void start(Voter self, long nowMs) throws IOException {
        this.self = self;
        step(files.read(voters().isVoter(self.key()), nowMs), nowMs);
    }

    /** Passes an event to the core, and does the work that the core asks for. */
    void step(RaftInput input, long nowMs) throws IOException {
        activity.appendedUpTo(log.nextOffset());
        Ready ready = decide(input, clock.at(nowMs));
        deadlineMs = ready.deadlineMs();
        if (ready.electionState().isPresent()) {
            files.write(ready.electionState().get(), history.latest());
        }
        if (ready.truncateTo().isPresent()) {
            long endOffset = ready.truncateTo().getAsLong();
            log.truncateTo(endOffset, nowMs);
            activity.followed(0, log.nextOffset());
            history = history.truncatedTo(endOffset);
        }
        if (ready.snapshotPiece().isPresent()) {
            add(ready.snapshotPiece().get(), nowMs);
        }
        files.follow(core);
        for (LogBatch batch : ready.append()) {
            log.append(batch, nowMs);
            activity.followed(batch.endOffset() - batch.baseOffset(), log.nextOffset());
            if (batch.voters().isPresent()) {
                history = LogBatches.history(history, batch.bytes());
            }
        }
        if (ready.epochStart().isPresent()) {
            begin(ready.epochStart().get(), nowMs);
        }
        if (ready.voters().isPresent()) {
            VoterSet voters = ready.voters().get();
            ControlRecords record = new ControlRecords(log.nextOffset(), epoch(), nowMs);
            record.voters(VoterRecords.toRecord(voters));
            history = history.with(log.nextOffset(), new QuorumHistory.State(kraftVersion(), voters));
            log.stage(record.build(), epoch(), nowMs);
        }
        ready.highWatermark().ifPresent(log::updateHighWatermark);
        activity.committed(highWatermark());
        for (Envelope message : ready.messages()) {
            send(message);
        }
        if (input instanceof RaftInput.Received received) {
            note(received.envelope().message());
            formerLeader.received(received.envelope(), clock.at(nowMs));
        }
    }

    private Ready decide(RaftInput input, long steadyMs) throws IOException {
        try {
            Ready ready = core.step(input, steadyMs);
            advice.giveIfDue(core, history.latest(), log.nextOffset(), steadyMs);
            return ready;
        } catch (OtherHistoryException other) {
            throw QuorumAdvice.stop(other, voters().isVoter(core.self()), files.logFolder());
        }
    }

    private void begin(Ready.EpochStart epoch, long nowMs) {
        reports.beginEpoch(self);
        ControlRecords records = new ControlRecords(log.nextOffset(), epoch.epoch(), nowMs)
                .leaderChange(epoch.leaderId(), epoch.voters(), epoch.grantingVoters());
        QuorumHistory.State state = history.latest();
        if (state.kraftVersion() > 0) {
            VoterSet current =
                    state.voters().isVoter(self.key()) ? state.voters().with(self) : state.voters();
            if (!history.isInLog() || !current.equals(state.voters())) {
                records.kraftVersion(state.kraftVersion()).voters(VoterRecords.toRecord(current));
                history = history.with(log.nextOffset(), new QuorumHistory.State(state.kraftVersion(), current));
            }
        }
        log.stage(records.build(), epoch.epoch(), nowMs);
    }

    private void add(RaftMessage.SnapshotPiece piece, long nowMs) throws IOException {
        Optional<MetadataReplay> intact =
                snapshots.writePiece(piece) ? snapshots.read(piece.snapshot()) : Optional.empty();
        if (intact.isPresent()) {
            MetadataReplay loaded = intact.get();
            log.expectSnapshot();
            snapshots.install(piece.snapshot(), nowMs);
            log.restartAt(piece.snapshot(), nowMs);
            activity.followed(0, log.nextOffset());
            installed = intact;
            // A snapshot names no static voters. They count again, even if the replaced log had raised kraft.version.
            history = loaded.quorum().latest().kraftVersion() > 0 ? loaded.quorum() : history.truncatedTo(0);
            step(new RaftInput.Installed(piece.snapshot(), VoterHistory.of(voters())), nowMs);
        }
    }

    private void send(Envelope envelope) throws IOException {
        RaftMessage message = envelope.message();
        if (message instanceof RaftMessage.Records records) {
            message = new RaftMessage.Records(
                    records.epoch(),
                    records.leaderId(),
                    records.fromOffset(),
                    records.highWatermark(),
                    records.maxBytes(),
                    log.batches(records.fromOffset(), records.maxBytes()));
        } else if (message instanceof RaftMessage.SnapshotPiece piece) {
            message = snapshots.filled(piece);
        } else if (message instanceof RaftMessage.Contradiction && warnedEpoch != message.epoch()) {
            warnedEpoch = message.epoch();
            LOG.error(
                    "Node {} has committed metadata records that this controller, the leader of epoch {}, lacks."
                            + " Records were lost, as when several controllers lose their disks. The node cannot"
                            + " follow",
                    envelope.peer(),
                    message.epoch());
        }
        outbox.send(new Envelope(envelope.peer(), envelope.correlation(), message), history);
    }

    private void note(RaftMessage message) {
        if (message instanceof RaftMessage.Records records && records.epoch() == epoch()) {
            OffsetAndEpoch told = new OffsetAndEpoch(records.highWatermark(), records.epoch());
            // Answers may arrive out of order.
            leaderCommitted = told.compareTo(leaderCommitted) > 0 ? told : leaderCommitted;
        }
    }

    /**
     * Tells if this node has applied all records that were committed when the leader last answered. False until a
     * record of the leader's epoch is applied. Always false on the leader itself.
     *
     * @param applied the last applied record
     */
    boolean isUpToDate(OffsetAndEpoch applied) {
        return applied.epoch() == epoch()
                && leaderCommitted.epoch() == epoch()
                && applied.offset() + 1 >= leaderCommitted.offset();
    }

    /** The broker of this node follows without fetching. */
    boolean isFollowedBy(int nodeId) {
        return nodeId == core.self().id() || core.isFollowedBy(nodeId);
    }

    /** The silence of the leader before this node. Called once in each epoch that this node leads. */
    Optional<FormerLeader.Silence> takeFormerLeader(long nowMs) {
        return formerLeader.take(clock.at(nowMs));
    }

    /** Notes what a static voter tells this leader about itself. */
    void reported(Voter voter) {
        reports.add(voter);
    }

    /** The facts for the decisions of this leader. */
    VoterFacts voterFacts() {
        return kraftVersion() > 0
                ? new VoterFacts(kraftVersion(), List.copyOf(voters().ids()), List.of())
                : reports.facts(voters(), core.followers());
    }

    /**
     * Raises {@code kraft.version} to {@code level}, and stages the records that store the voters in the log. All
     * voters must be ready, as {@link #voterFacts} tells.
     */
    void raiseKraftVersion(short level, long nowMs) {
        VoterSet voters = reports.voters();
        ControlRecords records = new ControlRecords(log.nextOffset(), epoch(), nowMs)
                .kraftVersion(level)
                .voters(VoterRecords.toRecord(voters));
        history = history.with(log.nextOffset(), new QuorumHistory.State(level, voters));
        log.stage(records.build(), epoch(), nowMs);
        hasNewKeys = true;
    }

    /**
     * Makes {@code voters} the voters, and stages their record. Returns the end offset of this record; empty if the
     * core does not accept the change now.
     */
    OptionalLong changeVoters(VoterSet voters, long nowMs) throws IOException {
        long before = log.nextOffset();
        step(new RaftInput.ChangeVoters(voters), nowMs);
        return log.nextOffset() > before ? OptionalLong.of(log.nextOffset()) : OptionalLong.empty();
    }

    /** This node as a voter, with its present endpoints. */
    Voter self() {
        return self;
    }

    /** Tells if this node ever had a vote, as far as its log shows. */
    boolean wasVoter() {
        return history.wasVoter(self.key(), highWatermark());
    }

    /** Tells if this node follows a leader, and has already fetched from it. */
    boolean isFollowing() {
        return core.role() instanceof Role.Follower follower && follower.hasFetched();
    }

    /** Asks the leader to change this node's entry in the list of voters. This node must know the leader. */
    void askLeader(VoterChange change) {
        outbox.ask(change, core.leaderId().orElseThrow(), history);
    }

    /** The latest voters, whether their record is committed or not. */
    VoterSet voters() {
        return history.latest().voters();
    }

    boolean areVotersCommitted() {
        return history.isCommitted(highWatermark());
    }

    /** Tells if this node leads, and has committed a record of its epoch. All earlier records are then committed. */
    boolean hasCommittedInItsEpoch() {
        return core.role() instanceof Role.Leader leader && highWatermark() > leader.epochStartOffset();
    }

    /** Tells if most of the other voters are running and have caught up. */
    boolean canSpare(int voterId, long nowMs) {
        return core.canSpare(voterId, clock.at(nowMs));
    }

    /** Tells if a node without a vote has once reached the end of the leader's log, and has fetched recently. */
    boolean isCaughtUp(ReplicaKey observer, long nowMs) {
        return core.isCaughtUp(observer, clock.at(nowMs));
    }

    /**
     * If this node leads other voters, tells the core that all staged batches are written. The other voters can then
     * read the batches while this node syncs them.
     */
    void written(long nowMs) throws IOException {
        activity.appendedUpTo(log.nextOffset());
        if (isLeader() && !isAlone()) {
            step(new RaftInput.Appended(log.nextOffset()), nowMs);
        }
    }

    /** Tells the core that all staged batches are synced. */
    void synced(long nowMs) throws IOException {
        step(new RaftInput.Durable(log.nextOffset()), nowMs);
        if (hasNewKeys) {
            hasNewKeys = false;
            step(new RaftInput.KnownVoters(history.voters()), nowMs);
        }
        // The leader may have announced this high watermark before this node had the records.
        log.updateHighWatermark(highWatermark());
    }

    /** The clock for timeouts. It does not jump when the node's clock is set. */
    SteadyClock clock() {
        return clock;
    }

    /** Tells if a timeout has passed, so that the core has something to do without a message. */
    boolean isDue(long nowMs) {
        return clock.at(nowMs) >= deadlineMs;
    }

    /** The time at which {@link #isDue} will be true, if no event comes earlier. */
    long nextDeadlineMs() {
        return clock.settableMs(deadlineMs);
    }

    /** The leader's snapshot, if it has replaced this node's log since the last call. */
    Optional<MetadataReplay> takeInstalled() {
        Optional<MetadataReplay> taken = installed;
        installed = Optional.empty();
        return taken;
    }

    /** Tells if this node is the only voter. */
    boolean isAlone() {
        return core.voters().isOnlyVoter(core.self());
    }

    /** Tells if this node leads a quorum that has lost most of its folders, and has decided nothing since. */
    boolean isRebuilt() {
        return core.isRebuilt();
    }

    boolean isLeader() {
        return core.role() instanceof Role.Leader;
    }

    /** Tells if this node has resigned as the leader, but not all other voters know it yet. False after a timeout. */
    boolean isHandingOver() {
        return core.role() instanceof Role.Resigned resigned && !resigned.isKnown();
    }

    /**
     * Tells if this node leads, and its image is new enough to decide commands. The image must include a committed
     * record of this node's epoch. If this node is the only voter, all records before its epoch are enough.
     *
     * @param appliedEnd the end offset of the records in the image
     */
    boolean mayDecide(long appliedEnd) {
        return core.role() instanceof Role.Leader leader
                && (appliedEnd > leader.epochStartOffset() || (isAlone() && appliedEnd == leader.epochStartOffset()));
    }

    int epoch() {
        return core.role().epoch();
    }

    /** One more than the last committed offset; 0 while it is not known. */
    long highWatermark() {
        return core.highWatermark().orElse(0);
    }

    short kraftVersion() {
        return history.latest().kraftVersion();
    }

    /** The quorum's part in the header of a snapshot that ends at {@code endOffset}; empty for static voters. */
    Optional<Checkpoint.Quorum> forSnapshot(long endOffset) {
        QuorumHistory.State state = history.before(endOffset);
        return state.kraftVersion() > 0
                ? Optional.of(new Checkpoint.Quorum(state.kraftVersion(), VoterRecords.toRecord(state.voters())))
                : Optional.empty();
    }

    /** An immutable copy of the state, for other threads. */
    QuorumView view() {
        QuorumHistory.State state = history.latest();
        return new QuorumView(
                core.leaderId(),
                epoch(),
                core.highWatermark(),
                state.voters(),
                areVotersCommitted() ? VoterSet.EMPTY : history.removed(),
                core.self(),
                new QuorumInfo.Own(
                        core.role().kind(),
                        state.voters().isVoter(core.self()),
                        core.votedFor(),
                        log.nextOffset(),
                        activity.totals()),
                core.followers(),
                clock.settableMs(0),
                state.kraftVersion(),
                core.mayHaveForgotten());
    }
}
