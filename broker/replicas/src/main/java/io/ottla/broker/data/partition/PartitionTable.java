package io.ottla.broker.data.partition;

import io.ottla.broker.data.traffic.ClientCounts;
import io.ottla.broker.data.wait.EarlyRequests;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.BrokenInvariantException;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.producer.Verification;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The partitions of one shard. One thread at a time handles the shard's messages, in groups called bursts. An append
 * only stages its batch in memory. At the end of the burst, the table writes the staged batches, moves the high
 * watermarks, answers producers, and wakes requests that wait for records. Owned by the shard.
 */
public final class PartitionTable {

    private final Shard shard;
    private final PartitionKnowledge knowledge;
    private final DiskWork disk;
    private final PartitionFailures failures;
    private final ColdReadGate coldReads;
    private final PartitionFlushes flushes;
    /** The flushes that producers may wait for. They do not queue behind other flushes. */
    private final PartitionFlushes awaitedFlushes;

    private final LogEnvironment environment;
    private final Map<TopicPartition, Hosted> hosted = new HashMap<>();
    private final List<Partition> burst = new ArrayList<>();
    private final Set<Partition> compacted = new LinkedHashSet<>();
    private final DirtyCheckpoints dirtyCheckpoints = new DirtyCheckpoints();
    private final ProgressWaits waits = new ProgressWaits();
    private final RecordSources sources = new RecordSources();
    private final EarlyRequests early = new EarlyRequests();
    private final Watchers watchers = new Watchers();
    private final ReplicatedPartitions replicated = new ReplicatedPartitions(this);
    private final HandOvers handOvers = new HandOvers(this);
    private final RetentionSteps retention = new RetentionSteps(this);
    private final WriteBehind writeBehind = new WriteBehind(this);
    private final Preloads preloads;
    private final PartitionWrites writes;
    private final PartitionLifecycle lifecycle;
    /** Null until a topic has a delay. */
    private DelayedPartitions delayed;

    /** Null until a user asks for the clients of a partition. */
    private ClientCounts clients;

    private volatile BooleanSupplier redirectsConsumers = () -> false;

    private boolean burstEndDue;
    private boolean closing;
    private boolean closed;

    /**
     * @param readers run reads from the disk; {@code disk} runs all other work on it
     * @param environment the resources that the logs of this shard share
     */
    public PartitionTable(
            Shard shard, PartitionKnowledge knowledge, DiskWork disk, DiskWork readers, LogEnvironment environment) {
        this.environment = environment;
        this.shard = shard;
        this.knowledge = knowledge;
        this.disk = disk;
        this.writes = new PartitionWrites(this);
        this.lifecycle = new TableLifecycle(this, hosted, knowledge);
        this.failures = new PartitionFailures(this, knowledge);
        this.coldReads = new ColdReadGate(this, readers);
        this.flushes = new PartitionFlushes(this, disk);
        this.awaitedFlushes = new PartitionFlushes(this, disk);
        environment.useWritebacks(writeBehind);
        preloads = new Preloads(shard, disk);
        environment.usePreloads(preloads::run);
    }

    public Shard shard() {
        return shard;
    }

    /** Runs tasks that block on a disk, away from the shard. */
    public DiskWork disk() {
        return disk;
    }

    /** Opens and closes partitions. For the package {@code logs} and a {@link LeadGate} only. */
    public PartitionLifecycle lifecycle() {
        return lifecycle;
    }

    /** Runs work on the logs. If the work fails, the partition is taken offline. */
    public PartitionFailures failures() {
        return failures;
    }

    /**
     * Tells {@code watcher} about the partitions that it watches: those that are online now, and all changes from now
     * on.
     */
    public void watch(PartitionWatcher watcher, ShardTurn turn) {
        watchers.add(watcher, allOnline(), turn);
    }

    public PartitionWrites writes() {
        return writes;
    }

    Watchers watchers() {
        return watchers;
    }

    /** The resources that the logs of this shard share. */
    public LogEnvironment environment() {
        return environment;
    }

    /** The partitions with offsets that the checkpoint files do not have yet. */
    public DirtyCheckpoints dirtyCheckpoints() {
        return dirtyCheckpoints;
    }

    /** The partitions that this broker leads and other brokers copy. */
    public ReplicatedPartitions replicated() {
        return replicated;
    }

    /** The leaders that pause their appends before an election. */
    public HandOvers handOvers() {
        return handOvers;
    }

    /** The requests that wait for records, or for another change of a partition. */
    public ProgressWaits waits() {
        return waits;
    }

    /** The requests that came before this broker knew that it leads their partition. */
    public EarlyRequests early() {
        return early;
    }

    /** Called on any thread. */
    void expectConsumersWhile(BooleanSupplier areRedirected) {
        redirectsConsumers = areRedirected;
    }

    /** True if leaders may send consumers to the followers of this table. */
    public boolean expectsConsumers() {
        return redirectsConsumers.getAsBoolean();
    }

    public ClientCounts clients() {
        if (clients == null) {
            clients = new ClientCounts();
        }
        return clients;
    }

    /** True while a user asks who writes to this partition. */
    public boolean countsClientsOf(TopicPartition name) {
        return clients != null && clients.isWatched(name);
    }

    /** The partition, or null when it is missing, offline or not open yet. */
    public Partition online(TopicPartition name) {
        return !closed && hosted.get(name) instanceof Hosted.Online online ? online.partition() : null;
    }

    /** All partitions that are online, sorted by name. */
    public Collection<Partition> allOnline() {
        Map<TopicPartition, Partition> sorted = new TreeMap<>();
        hosted.forEach((name, entry) -> {
            if (entry instanceof Hosted.Online online) {
                sorted.put(name, online.partition());
            }
        });
        return sorted.values();
    }

    /**
     * All partitions that are online, unsorted. Cheaper than {@link #allOnline} for frequent work on very many
     * partitions.
     */
    public Queue<Partition> allUnsorted() {
        Queue<Partition> found = new ArrayDeque<>(hosted.size());
        for (Hosted entry : hosted.values()) {
            if (entry instanceof Hosted.Online online) {
                found.add(online.partition());
            }
        }
        return found;
    }

    /** The partitions of compacted topics. */
    public List<Partition> compacted() {
        return List.copyOf(compacted);
    }

    void noteCompacted(Partition partition) {
        if (partition.settings().log().cleanup().compacts()) {
            compacted.add(partition);
        } else {
            compacted.remove(partition);
        }
    }

    /** Holds back the records that are not due, after a change of the partition's log or settings. */
    void noteDelay(Partition partition, ShardTurn turn) {
        if (delayed == null && partition.settings().deliveryDelayMs() > 0) {
            delayed = new DelayedPartitions(this);
        }
        if (delayed != null && !closing) {
            delayed.note(partition, turn);
        }
    }

    /** Finds a partition. If its log is still being opened, {@code receiver} is called when that is done. */
    public void find(TopicPartition name, PartitionReceiver receiver) {
        if (closing || closed) {
            receiver.missing(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        switch (hosted.get(name)) {
            case Hosted.Online online -> receiver.found(online.partition());
            case Hosted.Offline offline -> receiver.missing(ErrorCode.KAFKA_STORAGE_ERROR);
            case Hosted.Opening opening -> opening.waiting().add(receiver);
            case null -> findUnopened(name, receiver);
        }
    }

    /**
     * Finds a partition that is open. If its log is still being opened, this fails at once with an error that makes the
     * client retry.
     */
    public void findOpen(TopicPartition name, PartitionReceiver receiver) {
        boolean toBeOpened = hosted.containsKey(name)
                ? hosted.get(name) instanceof Hosted.Opening
                : knowledge.replicaLocation(name) == PartitionKnowledge.ReplicaLocation.HERE;
        if (toBeOpened) {
            knowledge.logWanted(name);
            receiver.missing(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        } else {
            find(name, receiver);
        }
    }

    private void findUnopened(TopicPartition name, PartitionReceiver receiver) {
        ErrorCode error = switch (knowledge.replicaLocation(name)) {
            case HERE -> ErrorCode.NONE;
            case ELSEWHERE -> ErrorCode.NOT_LEADER_OR_FOLLOWER;
            case NOWHERE -> ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        };
        if (error == ErrorCode.NONE) {
            Hosted.Opening opening = new Hosted.Opening();
            opening.waiting().add(receiver);
            hosted.put(name, opening);
            knowledge.logWanted(name);
        } else {
            receiver.missing(error);
        }
    }

    /**
     * Appends a client's batch to a partition. If the log is still being opened, the batch waits. The batch must not
     * change until there is a reply.
     */
    public void append(
            TopicPartition name, Uuid topicId, ByteBuffer batch, short acks, ShardTurn turn, AppendReply.Receiver to) {
        Partition partition = closing ? null : online(name);
        if (partition != null && partition.isOf(topicId)) {
            append(partition, batch, Verification.NO_TICKET, acks, turn, to);
            return;
        }
        Consumer<Partition> append = found -> {
            if (!found.isOf(topicId)) {
                to.accept(AppendReply.refused(ErrorCode.UNKNOWN_TOPIC_ID));
            } else if (!to.isAnswered()) {
                append(found, batch, Verification.NO_TICKET, acks, turn, to);
            }
        };
        find(name, PartitionReceiver.of(append, error -> to.accept(AppendReply.refused(error))));
    }

    /**
     * Appends a batch to a partition that was found before, with the ticket from the verification of its transaction.
     */
    public void append(
            Partition partition, ByteBuffer batch, long ticket, short acks, ShardTurn turn, Consumer<AppendReply> to) {
        try {
            long beganMs = writes.nowMs();
            partition.append(batch, ticket, acks, turn.nowMs(), to);
            writes.appended(partition, beganMs, turn);
            touch(partition, turn);
            if (partition.replication() != null && acks == Partition.ACKS_ALL) {
                replicated.staged(partition, to, turn);
            }
        } catch (StorageFailure | CorruptLogException | BrokenInvariantException failure) {
            failures.workFailed(partition, failure, turn);
            to.accept(AppendReply.refused(ErrorCode.KAFKA_STORAGE_ERROR));
        }
    }

    /** Appends the marker that ends a transaction. The reply comes when the marker is committed or refused. */
    public void appendMarker(
            Partition partition,
            ByteBuffer marker,
            short transactionVersion,
            ShardTurn turn,
            Consumer<AppendReply> to) {
        try {
            long beganMs = writes.nowMs();
            partition.appendMarker(marker, transactionVersion, turn.nowMs(), to);
            writes.appended(partition, beganMs, turn);
            touch(partition, turn);
        } catch (StorageFailure | CorruptLogException | BrokenInvariantException failure) {
            failures.workFailed(partition, failure, turn);
            to.accept(AppendReply.refused(ErrorCode.KAFKA_STORAGE_ERROR));
        }
    }

    /**
     * Refuses an invalid batch of a client. If the partition is missing or cannot be used, the client gets that error
     * instead.
     */
    public void refuse(TopicPartition name, Admission.Refused refused, int bytes, Consumer<AppendReply> to) {
        find(
                name,
                PartitionReceiver.of(
                        partition -> to.accept(refusal(partition, refused, bytes)),
                        error -> to.accept(AppendReply.refused(error))));
    }

    /** Only the leader's verdict on a batch counts. Other replicas tell the client to find the leader first. */
    private static AppendReply refusal(Partition partition, Admission.Refused refused, int bytes) {
        return partition.leadership().leads()
                ? partition.refuse(refused.error(), bytes).withFaultsOf(refused)
                : partition.refuse(ErrorCode.NOT_LEADER_OR_FOLLOWER, bytes);
    }

    /**
     * Lets {@code reader} read as soon as {@code maxBytes} from {@code startOffset} on can be read without blocking on
     * the disk. A reader that does not wait for the disk skips the partition instead.
     */
    public void read(TopicPartition name, long startOffset, int maxBytes, ShardTurn turn, PartitionReader reader) {
        Partition partition = closing ? null : online(name);
        if (partition != null) {
            coldReads.read(partition, startOffset, maxBytes, turn, reader);
            return;
        }
        PartitionReceiver receiver = PartitionReceiver.of(
                found -> coldReads.read(found, startOffset, maxBytes, turn, reader), reader::failed);
        if (reader.waitsForLog()) {
            find(name, receiver);
        } else {
            findOpen(name, receiver);
        }
    }

    public RecordSources sources() {
        return sources;
    }

    /** Checks records on other threads. */
    public ColdReadGate coldReads() {
        return coldReads;
    }

    /** Marks a partition offline because its log cannot be opened. */
    void openingFailed(TopicPartition name) {
        if (hosted.get(name) instanceof Hosted.Online) {
            // The partition has moved to another data folder. Only its old folder has failed.
            return;
        }
        if (hosted.put(name, new Hosted.Offline()) instanceof Hosted.Opening opening) {
            opening.waiting().forEach(receiver -> receiver.missing(ErrorCode.KAFKA_STORAGE_ERROR));
        }
    }

    /** Stops passing flushes and reads to background threads. */
    void stopFlushing() {
        writes.stop();
        writeBehind.stop();
        preloads.stop();
        flushes.stop();
        awaitedFlushes.stop();
        coldReads.open();
    }

    boolean isClosing() {
        return closing;
    }

    /** Makes {@link #find} fail from now on, while the logs can still be used. */
    void beginClosing() {
        closing = true;
        if (delayed != null) {
            delayed.stop();
        }
    }

    /** Makes {@link #online} and {@link #find} find no partition from now on. */
    void endClosing() {
        closed = true;
    }

    /** Makes a partition unavailable until the broker restarts. The caller owns its log from now on. */
    void takeOffline(Partition partition, ShardTurn turn) {
        hosted.put(partition.name(), new Hosted.Offline());
        detach(partition, ErrorCode.KAFKA_STORAGE_ERROR, turn);
    }

    /** Ends all work on a partition that leaves the table, and refuses its waiting requests with {@code error}. */
    void detach(Partition partition, ErrorCode error, ShardTurn turn) {
        partition.log().producers().endCounting();
        burst.remove(partition);
        compacted.remove(partition);
        replicated.forget(partition);
        handOvers.forget(partition);
        if (delayed != null) {
            delayed.forget(partition);
        }
        partition.fail(error);
        watchers.gone(partition.name());
        waits.changed(partition.name(), turn);
    }

    // Bursts.

    /** Marks a partition as changed: at the end of the burst its staged batches are written, and its readers woken. */
    public void touch(Partition partition, ShardTurn turn) {
        if (partition.joinBurst()) {
            burst.add(partition);
        }
        if (!burstEndDue) {
            burstEndDue = true;
            turn.atEndOfBurst(this::endBurst);
        }
    }

    private void endBurst(ShardTurn turn) {
        burstEndDue = false;
        List<Partition> touched = List.copyOf(burst);
        burst.clear();
        for (Partition partition : touched) {
            partition.leaveBurst();
            if (online(partition.name()) == partition) {
                failures.guarded(partition, turn, () -> finish(partition, turn));
            }
        }
    }

    void finish(Partition partition, ShardTurn turn) {
        writes.write(partition, turn);
        flushIfDue(partition, turn);
        partition.commit(turn.steadyMs());
        noteDelay(partition, turn);
        // Fetch sessions hear of records before their producers do. So any fetch after the acknowledgement finds them.
        waits.changed(partition.name(), turn);
        partition.acknowledge();
        handOvers.acknowledged(partition, turn);
        dirtyCheckpoints.note(partition);
    }

    /** Flushes a log in the background if a segment was closed, or if the topic's settings ask for it. */
    public void flushIfDue(Partition partition, ShardTurn turn) {
        partition.awaitDiskForLeader();
        (partition.log().flushes().isAwaited() ? awaitedFlushes : flushes).flushIfDue(partition, turn);
    }

    /** Runs {@code task} when the running writes and flushes that acknowledgements wait for have ended. */
    public void afterAwaitedFlushes(Runnable task) {
        writes.afterRunning(() -> awaitedFlushes.afterRunning(task));
    }

    /** Runs {@code task} once, when the next flush that acknowledgements wait for has ended. */
    public void afterNextFlush(Runnable task) {
        awaitedFlushes.afterNext(task);
    }

    /** True if a full disk, for example, has postponed the flush of a partition. */
    public boolean isFlushPostponed(Partition partition) {
        return awaitedFlushes.isPostponed(partition) || flushes.isPostponed(partition);
    }

    /** Deletes the segments that a log need not keep, in steps if they are many. Only its leader moves the start of a log. */
    public void applyRetention(Partition partition, ShardTurn turn) {
        retention.apply(partition, turn);
    }

    /** Like {@link #applyRetention}, for a routine deletion. The shard does not wait for the disk to read the folder. */
    public void applyRetentionSoon(Partition partition, ShardTurn turn) {
        retention.applyAfter(preloads, partition, turn);
    }
}
