package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.FollowerId;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.storage.Invariant;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.append.AppendRequest;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.environment.SpaceGauge;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.Verification;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A partition with a replica on this broker, which leads it or follows another broker. Owned by a shard.
 *
 * <p>When an append arrives, it is staged: its records get offsets, but are not written yet. A shard handles messages
 * that arrive together as one burst. At the end of the burst, {@link #writeStaged} writes all staged batches in one
 * call, and {@link #settle} moves the high watermark and answers the producers. Until then readers do not see the
 * records.
 *
 * <p>With {@code ottla.acks.all.flush.enable}, a batch with {@code acks=all} is committed only once it is on this
 * leader's disk too. Followers copy it during the fsync, and need none of their own: after a power failure, the election
 * compares the logs. The high watermark waits as well, so that no group commits an offset which a power failure could
 * give to another record.
 */
public final class Partition {
    static final short ACKS_ALL = -1;
    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);

    /** Clients renew their metadata at least this often: the default of {@code metadata.max.age.ms}. */
    private static final int CLIENT_METADATA_MS = 300_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final TopicPartition name;
    private final Uuid topicId;
    private PartitionLog log;
    private final Acknowledgements acknowledgements;
    private final AtomicLong leaderBytes = new AtomicLong();
    private TopicSettings settings;
    private Leadership leadership;
    private Role role = new Role.Follower();
    /** The time at which this broker last lost the leadership, or won it in an election. */
    private long leadChangedMs = NEVER;

    private boolean hasMissedElection;

    /** The last {@link #lowestReplicaEndOffset} that a leader has told. */
    private long toldLackedOffset;

    private long epochStartOffset;

    /** True once the high watermark has waited for a flush. */
    private boolean hasAwaitedDisk;

    /** See {@link #flushForLeader}. */
    private boolean flushesForLeader;

    private int ledEpoch = Integer.MIN_VALUE;
    private Consumer<Partition> onNoRoom = partition -> {};
    private TrafficProbe probe = TrafficProbe.NONE;
    /** Null until a client writes to a mirror that is read-only. */
    private MirrorGate mirrorGate;

    private boolean isOnline;
    private boolean inBurst;
    private int queuedCheckpoints;

    /**
     * Brings a partition online.
     *
     * @param checkpointedHighWatermark the high watermark from before the last stop; 0 when it is unknown
     * @param steadyMs the current time in milliseconds, by a clock that never jumps
     */
    public Partition(
            Uuid topicId,
            PartitionLog log,
            TopicSettings settings,
            Leadership leadership,
            long checkpointedHighWatermark,
            long steadyMs) {
        this.name = log.partition();
        this.topicId = topicId;
        this.log = log;
        this.acknowledgements =
                new Acknowledgements(log, settings.log().flushes().messages());
        this.settings = settings;
        log.updateHighWatermark(checkpointedHighWatermark);
        lead(leadership, steadyMs);
    }

    public TopicPartition name() {
        return name;
    }

    public Uuid topicId() {
        return topicId;
    }

    public ReplicaId id() {
        return new ReplicaId(topicId, name.partition());
    }

    /**
     * Tells if this partition belongs to the topic. After a topic was deleted and created again, the old partition
     * stays for a moment.
     */
    public boolean isOf(Uuid wanted) {
        return wanted.equals(topicId);
    }

    /**
     * True while the shard's {@link PartitionTable} serves this partition. Work that continues after a wait must check this
     * first, since the partition may have been deleted, or have failed. A partition never comes online a second time.
     */
    public boolean isOnline() {
        return isOnline;
    }

    /** For the {@link PartitionTable} only. */
    void setOnline(boolean online) {
        isOnline = online;
    }

    public PartitionLog log() {
        return log;
    }

    public TopicSettings settings() {
        return settings;
    }

    public Leadership leadership() {
        return leadership;
    }

    public long highWatermark() {
        return log.highWatermark();
    }

    /**
     * The followers from which a consumer can read on at {@code offset}, those with the most records first. None if
     * another broker leads.
     */
    public List<Integer> followersWith(long offset) {
        return role.followersWith(offset);
    }

    /** The offset below which no live replica has records. */
    public long lowWatermark() {
        return role.lowWatermark(log.logStartOffset());
    }

    /**
     * The lowest log end offset of all assigned replicas, including those that are offline. It is 0 until each replica has
     * fetched from this leader. Compaction holds back tombstones from this offset on, so that a replica that returns still
     * learns of the deletions.
     */
    long lowestReplicaEndOffset() {
        return role.lowestReplicaEndOffset(toldLackedOffset);
    }

    public void noteLacked(long offset) {
        toldLackedOffset = offset;
    }

    /** The log's end when the current leader epoch began. Valid only while this broker leads. */
    public long epochStartOffset() {
        return epochStartOffset;
    }

    /** The offset below which a reader may read. Consumers of a delayed topic read only records that are due. */
    public long bound(Isolation isolation) {
        return switch (isolation) {
            case LOG_END -> log.logEndOffset();
            case WITH_WAITING -> log.highWatermark();
            case HIGH_WATERMARK -> Math.min(log.highWatermark(), log.heldOffset());
            case LAST_STABLE -> Math.min(log.lastStableOffset(), log.heldOffset());
        };
    }

    /**
     * Compares the leader epoch in a request with the current one. Returns {@link ErrorCode#NONE} when this broker may
     * answer the request.
     *
     * @param believedEpoch the leader epoch in the request, or -1 if it has none
     */
    public ErrorCode checkLeader(int believedEpoch) {
        ErrorCode error = checkEpoch(believedEpoch);
        return error != ErrorCode.NONE || leadership.leads() ? error : ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    /** Does the same as {@link #checkLeader}, but allows that this broker is a follower. */
    public ErrorCode checkEpoch(int believedEpoch) {
        return leadership.checkEpoch(believedEpoch);
    }

    /**
     * Tells if this broker was probably just elected as the leader, and does not know it yet. Call this when a producer
     * sends records: the producer may have learned of the election first. The result is false if this broker led in the
     * last five minutes. The producer has then probably not learned yet that another broker leads now.
     */
    public boolean mayLeadSoon(long steadyMs) {
        return !leadership.leads() && steadyMs - leadChangedMs > CLIENT_METADATA_MS;
    }

    /** True if this broker leads, and another one may have led at that time. */
    public boolean wasElectedAfter(long steadyMs) {
        return (leadChangedMs > steadyMs || hasMissedElection) && leadership.leads() && leadership.replicated();
    }

    /** Notes that a follower knows a later leader epoch. Another broker may have led since, and this one again. */
    public void noteMissedElection() {
        hasMissedElection = true;
    }

    /**
     * The error for a follower's fetch; {@link ErrorCode#NONE} when the follower may read. Call {@link #checkLeader}
     * first.
     */
    public ErrorCode checkFollower(FollowerId follower, int believedEpoch) {
        ErrorCode error = role.checkFollower(follower);
        // A follower that has sent no epoch cannot be told that its epoch is unknown.
        return error == ErrorCode.UNKNOWN_LEADER_EPOCH && believedEpoch < 0 ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error;
    }

    /** Applies a decision of the controller: a new leader, or a change of the in-sync replicas. */
    void lead(Leadership decided, long steadyMs) {
        if (leadership != null && decided.epoch() < leadership.epoch()) {
            // The partition was opened with newer metadata than this decision.
            return;
        }
        boolean newEpoch = leadership == null || decided.epoch() > leadership.epoch();
        boolean isElected = decided.leads() && decided.replicated() && decided.epoch() > Math.max(0, ledEpoch);
        if (isElected || (newEpoch && leadership != null && leadership.leads())) {
            leadChangedMs = steadyMs;
        }
        hasMissedElection &= !newEpoch;
        flushesForLeader &= !newEpoch;
        leadership = decided;
        // A replica may first be leaderless in an epoch that it then leads.
        if (decided.leads() && decided.epoch() > ledEpoch) {
            ledEpoch = decided.epoch();
            toldLackedOffset = 0;
            epochStartOffset = log.logEndOffset();
            log.epochs().assign(ledEpoch, epochStartOffset);
            // The former leader may not have flushed these records, and their producers will retry them here.
            awaitDisk(epochStartOffset);
        } else if (newEpoch) {
            fail(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        role = role.after(decided, epochStartOffset, steadyMs);
        settle(steadyMs);
    }

    Role role() {
        return role;
    }

    /** True if this broker leads, and other brokers have replicas. */
    boolean hasFollowers() {
        return role instanceof Role.Leader;
    }

    /** The role of a partition that {@link #hasFollowers}. */
    Role.Leader asLeader() {
        Invariant.check(hasFollowers(), "only a leader with other replicas tracks followers", name);
        return (Role.Leader) role;
    }

    /** Continues the partition in {@code moved}, a complete copy of its log in another data folder. */
    public void moveTo(PartitionLog moved) {
        long highWatermark = log.highWatermark();
        moved.holdFrom(log.heldOffset());
        log = moved;
        log.updateHighWatermark(highWatermark);
        acknowledgements.lowerPassedOffset(log);
        if (leadership.leads()) {
            awaitDisk(log.logEndOffset());
        }
    }

    void configure(TopicSettings changed) {
        settings = changed;
        log.configure(changed.log());
    }

    /**
     * Appends an admitted batch of a client. A refusal comes at once. An acknowledgement comes when the batch is as
     * durable as {@code acks} asks. Do not change {@code batch} before the reply.
     *
     * @param ticket from the verification of the batch's transaction; {@link Verification#NO_TICKET} without one
     */
    public void append(ByteBuffer batch, long ticket, short acks, long nowMs, Consumer<AppendReply> to) {
        append(batch, verified(AppendOrigin.CLIENT, nowMs, ticket), acks, to);
    }

    /**
     * Appends a coordinator's batch to the partition that stores the coordinator's state. The reply comes when the
     * batch is committed or refused.
     */
    public void appendAsCoordinator(ByteBuffer batch, long nowMs, Consumer<AppendReply> to) {
        append(batch, new AppendRequest(AppendOrigin.COORDINATOR, leadership.epoch(), nowMs), ACKS_ALL, to);
    }

    /** Appends a coordinator's batch that is part of a client's transaction, with the ticket from its verification. */
    public void appendAsCoordinator(ByteBuffer batch, long ticket, long nowMs, Consumer<AppendReply> to) {
        append(batch, verified(AppendOrigin.COORDINATOR, nowMs, ticket), ACKS_ALL, to);
    }

    /** Appends the marker that ends a transaction. The reply comes when the marker is committed or refused. */
    public void appendMarker(ByteBuffer marker, short transactionVersion, long nowMs, Consumer<AppendReply> to) {
        AppendRequest request = new AppendRequest(
                AppendOrigin.COORDINATOR, leadership.epoch(), nowMs, Verification.NO_TICKET, transactionVersion);
        append(marker, request, ACKS_ALL, to);
    }

    /** Calls {@code to} when all records that are in the log now are committed, or the partition has another leader. */
    public void awaitCommit(Consumer<AppendReply> to) {
        acknowledgements.awaitCommit(log.logEndOffset(), log.logStartOffset(), to);
    }

    /** Like {@link #awaitCommit}, with the staged records. The reply has the {@link #lowWatermark}. */
    void awaitCommitOfStaged(Consumer<AppendReply> to) {
        awaitDisk(log.stagedEndOffset());
        acknowledgements.awaitCommit(log.stagedEndOffset(), lowWatermark(), to);
    }

    /** Commits the records below {@code endOffset} only after the leader's fsync, unless the topic turns that off. */
    public void awaitDisk(long endOffset) {
        if (settings.flushesForAcksAll() && endOffset > log.highWatermark()) {
            hasAwaitedDisk = true;
            log.flushes().await(endOffset);
        }
    }

    /** Lets this follower flush records before it reports them, in place of a leader that is about to be removed. */
    public void flushForLeader(boolean flushes) {
        flushesForLeader = flushes && settings.flushesForAcksAll();
    }

    /** Makes the flush due that {@link #flushForLeader} asks for. */
    void awaitDiskForLeader() {
        if (flushesForLeader) {
            log.flushes().await(log.logEndOffset());
        }
    }

    /**
     * The error that refuses a coordinator's append now, or {@link ErrorCode#NONE}. Coordinators call this before they
     * append, because the append itself does not check the disk's free space. The call counts {@code bytes} as used.
     */
    public ErrorCode refusalOfCoordinator(long bytes, long nowMs) {
        if (!leadership.leads()) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (!isInSyncEnough()) {
            return ErrorCode.NOT_ENOUGH_REPLICAS;
        }
        return admits(bytes, true, nowMs) ? ErrorCode.NONE : ErrorCode.KAFKA_STORAGE_ERROR;
    }

    /** True if the data folder has room for records, which then count as written. Coordinators may use the reserve. */
    public boolean admits(long bytes, boolean isOfCoordinator, long nowMs) {
        SpaceGauge space = log.space();
        boolean hasRoom = isOfCoordinator ? space.admitsCoordinators(bytes, nowMs) : space.admits(bytes, nowMs);
        if (!hasRoom) {
            noteNoRoom();
        }
        return hasRoom;
    }

    /** Notes that the disk cannot take this replica's records, or cannot flush them. */
    public void noteNoRoom() {
        onNoRoom.accept(this);
    }

    /** Sets the listener for records that the disk cannot take. It is called in the middle of an append. */
    public void onNoRoom(Consumer<Partition> listener) {
        onNoRoom = listener;
    }

    /** False while too few replicas are in sync for any record to be committed. */
    public boolean isInSyncEnough() {
        return role.isInSyncEnough(settings.minInSyncReplicas());
    }

    private AppendRequest verified(AppendOrigin origin, long nowMs, long ticket) {
        return new AppendRequest(origin, leadership.epoch(), nowMs, ticket, (short) 0);
    }

    private void append(ByteBuffer batch, AppendRequest request, short acks, Consumer<AppendReply> to) {
        if (!leadership.leads()) {
            to.accept(refuse(ErrorCode.NOT_LEADER_OR_FOLLOWER, batch.remaining()));
            return;
        }
        if (mirrorGate != null || settings.isReadOnly()) {
            mirrorGate = mirrorGate == null ? new MirrorGate(this) : mirrorGate;
            if (mirrorGate.answers(batch, request.nowMs(), to)) {
                return;
            }
        }
        if (acks == ACKS_ALL && !isInSyncEnough()) {
            to.accept(refuse(ErrorCode.NOT_ENOUGH_REPLICAS, batch.remaining()));
            return;
        }
        if (request.origin() == AppendOrigin.CLIENT && !admits(batch.remaining(), false, request.nowMs())) {
            to.accept(refuse(ErrorCode.KAFKA_STORAGE_ERROR, batch.remaining()));
            return;
        }
        Invariant.check(request.leaderEpoch() == ledEpoch, "a leader appends only in the epoch that it has begun");
        // A marker is written at once, which moves the buffer's position.
        int start = batch.position();
        StageResult staged;
        try {
            staged = log.stage(batch, request);
        } catch (Shortage shortage) {
            failUnwritten(shortage);
            to.accept(refuse(ErrorCode.KAFKA_STORAGE_ERROR, batch.remaining()));
            return;
        }
        if (staged instanceof StageResult.Placed placed) {
            probe.appended(name.topic(), batch, start);
            leaderBytes.addAndGet(batch.limit() - start);
            if (acks == ACKS_ALL) {
                awaitDisk(placed.lastOffset() + 1);
            }
            acknowledgements.await(placed, acks, to);
        } else {
            to.accept(refuse(staged.error(), batch.remaining()).withReasonOf(staged));
        }
    }

    /** The reply that refuses a batch of {@code bytes}. */
    AppendReply.Refused refuse(ErrorCode error, int bytes) {
        probe.refused(name.topic(), error, bytes);
        return AppendReply.Refused.by(log, error);
    }

    /**
     * Counts the bytes that this replica has taken from producers and sent to consumers because it leads. Any thread may
     * add to the count, since a fetch learns only on another shard which records it sends.
     */
    public AtomicLong leaderBytes() {
        return leaderBytes;
    }

    public TrafficProbe probe() {
        return probe;
    }

    public void reportTo(TrafficProbe given) {
        probe = given;
    }

    /** Writes the staged batches. Their acknowledgements may have to wait for a flush. */
    void writeStaged() {
        try {
            log.write();
        } catch (Shortage shortage) {
            failUnwritten(shortage);
        }
    }

    /** Refuses the batches that could not be written. The partition stays online. */
    private void failUnwritten(Shortage shortage) {
        LOG.warn("Refused records for {}: {}", name, shortage.getMessage());
        noteNoRoom();
        acknowledgements.failBeyond(log.logEndOffset());
    }

    /** True if acknowledgements wait for this replica's fsyncs, or have done so and will again when it leads. */
    boolean flushesBeforeAcks() {
        return settings.log().flushes().isAwaited() || (hasAwaitedDisk && settings.flushesForAcksAll());
    }

    /**
     * True if the log has as many unflushed records as the topic's {@code flush.messages} allows, or any after {@link
     * #flushForLeader}. A follower reports these records to the leader only after a flush.
     */
    public boolean awaitsFlush() {
        return log.logEndOffset() - log.recoveryPoint()
                >= (flushesForLeader ? 1 : settings.log().flushes().messages());
    }

    /**
     * Moves the high watermark as far as possible, and answers the producers whose records are below it. Does nothing
     * while the partition follows.
     */
    void settle(long steadyMs) {
        commit(steadyMs);
        acknowledge();
    }

    /** The first step of {@link #settle}. */
    void commit(long steadyMs) {
        if (leadership.leads()) {
            advance(steadyMs);
        }
    }

    /** The second step of {@link #settle}. */
    void acknowledge() {
        if (leadership.leads()) {
            acknowledgements.answer(log, isInSyncEnough());
        }
    }

    /** Moves the high watermark as far as possible. Returns whether it has moved. */
    boolean advance(long steadyMs) {
        long passedOffset = acknowledgements.computePassedOffset(
                log, settings.log().flushes().messages());
        long before = log.highWatermark();
        long limit = log.flushes().isOwed() ? Math.min(passedOffset, log.recoveryPoint()) : passedOffset;
        long reached = role.highWatermark(before, limit, settings.minInSyncReplicas(), steadyMs);
        long after = log.updateHighWatermark(reached);
        Invariant.check(after >= before, "a leader's high watermark never falls", after, before);
        return after > before;
    }

    /**
     * Raises a follower's high watermark to the leader's, but not above the end of the follower's log. Ignores a lower
     * value, since a new leader may not know the latest high watermark yet.
     */
    public void followedTo(long leaderHighWatermark) {
        Invariant.check(!leadership.leads(), "a leader follows no other broker");
        if (leaderHighWatermark > log.highWatermark()) {
            log.updateHighWatermark(leaderHighWatermark);
        }
    }

    /** Refuses all pending appends with {@code error}. Their records may still be in the log. */
    void fail(ErrorCode error) {
        acknowledgements.fail(error);
    }

    /** Adds the partition to the current burst. Returns false if it was added before. */
    boolean joinBurst() {
        boolean first = !inBurst;
        inBurst = true;
        return first;
    }

    void leaveBurst() {
        inBurst = false;
    }

    /** Used by {@link DirtyCheckpoints}: one bit for each checkpoint that the partition is queued for. */
    int queuedCheckpoints() {
        return queuedCheckpoints;
    }

    void setQueuedCheckpoints(int bits) {
        queuedCheckpoints = bits;
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
