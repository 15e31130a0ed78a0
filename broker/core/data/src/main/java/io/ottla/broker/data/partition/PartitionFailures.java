package io.ottla.broker.data.partition;

import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.BrokenInvariantException;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.MissingSegmentFile;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.partition.ActiveFile;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles failures of work on the logs of one shard. A failure can take a partition or its whole data folder offline.
 * Owned by the shard.
 */
public final class PartitionFailures {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionFailures.class);

    private final PartitionTable table;
    private final PartitionKnowledge knowledge;
    private final Disk disk;
    private final Set<Path> unclosedDirs = new HashSet<>();
    private final Map<TopicPartition, Cause> offlineAlone = new ConcurrentHashMap<>();
    private final Map<TopicPartition, OpeningFailure> unopened = new ConcurrentHashMap<>();
    private final List<BiConsumer<Partition, ShardTurn>> damageListeners = new ArrayList<>();

    private BiConsumer<Partition, ShardTurn> readErrorListener = (_, _) -> {};

    private RemoteListener remoteListener = (_, _, _) -> {};

    private Consumer<Partition> stallListener = partition -> {};

    /** Null until damage is found. */
    private LineLimit damageLines;

    /** Gets the arguments of {@link #lacksRemoteRecords}. */
    public interface RemoteListener {
        void lacks(Partition partition, IntPredicate mayLead, ShardTurn turn);
    }

    private record Cause(Path logDir, String reason) {}

    PartitionFailures(PartitionTable table, PartitionKnowledge knowledge, Disk disk) {
        this.table = table;
        this.knowledge = knowledge;
        this.disk = disk;
    }

    /**
     * Reads from a partition's log. If the disk refuses the read, {@link #failed} decides what goes offline. If the
     * records are damaged, only this read fails, because the rest of the partition can still be used.
     *
     * @param otherwise computes the result from {@code KAFKA_STORAGE_ERROR} or {@code CORRUPT_MESSAGE}
     */
    public <T> T guardedRead(
            Partition partition, ShardTurn turn, Supplier<T> reading, Function<ErrorCode, T> otherwise) {
        try {
            return reading.get();
        } catch (StorageFailure | CorruptLogException failure) {
            return otherwise.apply(readFailed(partition, failure, turn));
        }
    }

    /** Calls {@code listener} whenever the health of a log has got new damage. */
    public void onDamage(BiConsumer<Partition, ShardTurn> listener) {
        damageListeners.add(listener);
    }

    /** Sets the one listener for records that the disk has refused to read. */
    void onReadError(BiConsumer<Partition, ShardTurn> listener) {
        readErrorListener = listener;
    }

    /** Sets the one listener for {@link #lacksRemoteRecords}. */
    public void onLackOfRemoteRecords(RemoteListener listener) {
        remoteListener = listener;
    }

    /**
     * Notes that this leader cannot read records in tiered storage, and that another replica should lead.
     *
     * @param mayLead true for the brokers that come into question
     */
    public void lacksRemoteRecords(Partition partition, IntPredicate mayLead, ShardTurn turn) {
        remoteListener.lacks(partition, mayLead, turn);
    }

    /** Sets the one listener for {@link #copyStalled}. */
    public void onStalledCopy(Consumer<Partition> listener) {
        stallListener = listener;
    }

    /** Notes that a follower cannot get in sync, since its leader cannot read a record. Called on both of them. */
    public void copyStalled(Partition partition) {
        stallListener.accept(partition);
    }

    /** Notes that another replica has records in a gap of this log. */
    public void lost(Partition partition, OffsetRange gap, int holderId, ShardTurn turn) {
        note(partition, gap, "A segment is missing, whose records broker " + holderId + " has", turn);
    }

    /** Notes that the records up to {@code toOffset}, which is excluded, are damaged. The partition stays online. */
    public void damaged(Partition partition, long fromOffset, long toOffset, ShardTurn turn) {
        if (fromOffset < toOffset) {
            note(partition, new OffsetRange(fromOffset, toOffset), "Its batches do not fit the leader's log", turn);
        }
    }

    /** Notes damage that was found in a file. The partition stays online. */
    public void damaged(Partition partition, Damage damage, ShardTurn turn) {
        Optional<OffsetRange> range = partition.log().coldReads().rangeOf(damage);
        if (range.isEmpty()) {
            LOG.info("{} is damaged outside its records: {}", partition, damage.description());
        } else if (!damage.isReadError()) {
            note(partition, range.get(), damage.description(), turn);
        } else if (partition.log().health().noteReadError(range.get())) {
            readErrorListener.accept(partition, turn);
            tell(partition, range.get(), damage.description(), turn);
        }
    }

    private void note(Partition partition, OffsetRange range, String description, ShardTurn turn) {
        if (partition.log().health().noteDamage(range.fromOffset(), range.toOffset())) {
            tell(partition, range, description, turn);
        }
    }

    private void tell(Partition partition, OffsetRange range, String description, ShardTurn turn) {
        if (damageLines == null) {
            damageLines = new LineLimit(more -> LOG.error("Found damaged records in {} more places", more));
        }
        if (damageLines.admits(turn)) {
            String outlook = partition.leadership().replicated()
                    ? "Their readers wait until another replica leads, or this one is repaired"
                    : "Their readers get an error, and can seek past them";
            LOG.error(
                    "{} is damaged: the records from offset {} cannot be read. {}. {}",
                    partition,
                    range,
                    description,
                    outlook);
        }
        announceDamage(partition, turn);
    }

    /** Acts on damage that the log's health has just got. A truncation may find some when it reads the producers. */
    public void announceDamage(Partition partition, ShardTurn turn) {
        partition.log().coldReads().distrust();
        damageListeners.forEach(listener -> listener.accept(partition, turn));
    }

    /** Handles a failed read, and returns the error for the client. */
    ErrorCode readFailed(Partition partition, RuntimeException failure, ShardTurn turn) {
        if (failure instanceof StorageFailure refused) {
            failed(partition, refused, turn);
            // A leader of release 1.0.0 takes a storage error to mean that this replica has lost the records. A
            // shortage loses none.
            boolean hasRecords =
                    refused instanceof Shortage && !partition.leadership().leads();
            return hasRecords ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.KAFKA_STORAGE_ERROR;
        }
        Damage damage = ((CorruptLogException) failure).damage();
        damaged(partition, damage, turn);
        return errorFor(partition, damage);
    }

    /** Clients retry after a storage error. Another replica may lead by then, or the disk may deliver again. */
    static ErrorCode errorFor(Partition partition, Damage damage) {
        return partition.leadership().replicated() || damage.isReadError()
                ? ErrorCode.KAFKA_STORAGE_ERROR
                : ErrorCode.CORRUPT_MESSAGE;
    }

    /**
     * Runs {@code work} on a partition's log, and returns its result. If the disk refuses the work, {@link #failed}
     * decides what goes offline. If the log is damaged, only this partition goes offline. In both cases the result
     * comes from {@code otherwise}.
     */
    public <T> T guarded(Partition partition, ShardTurn turn, Supplier<T> work, Supplier<T> otherwise) {
        try {
            return work.get();
        } catch (StorageFailure | CorruptLogException | BrokenInvariantException failure) {
            workFailed(partition, failure, turn);
        }
        return otherwise.get();
    }

    /** Runs {@code work} on a partition's log. A failure can take the partition or its data folder offline. */
    public void guarded(Partition partition, ShardTurn turn, Runnable work) {
        guarded(
                partition,
                turn,
                () -> {
                    work.run();
                    return null;
                },
                () -> null);
    }

    /** Handles a failure of work that the shard's thread did on a partition's log. */
    void workFailed(Partition partition, RuntimeException failure, ShardTurn turn) {
        if (failure instanceof StorageFailure refused) {
            failed(partition, refused, turn);
        } else if (!partition.isOnline()) {
            // The name may belong to a new topic by now, which must stay online.
            LOG.error("Work on {} failed after the partition went offline or was deleted", partition, failure);
        } else {
            if (failure instanceof CorruptLogException corrupt) {
                damaged(partition, corrupt.damage(), turn);
            }
            LOG.error("Took {} offline: its log is damaged", partition, failure);
            takeOfflineAlone(partition, failure, turn);
        }
    }

    /**
     * Handles a failure of work that another thread did on a partition's log, such as a flush. This class also calls it
     * when the disk refuses work of the shard's thread. If the data folder failed, the folder goes offline. Otherwise
     * the partition goes offline, unless its log can still be used.
     */
    public void failed(Partition partition, Throwable failure, ShardTurn turn) {
        if (failure instanceof MissingSegmentFile missing) {
            damaged(partition, missing.damage(), turn);
        } else if (failure instanceof StorageFailure refused
                && refused.concernsLogDir()
                && !missesOwnFile(partition, refused)) {
            storageFailed(refused, turn);
        } else if (failure instanceof Shortage && !partition.log().hasFailed()) {
            LOG.warn("Could not complete work on {}, which stays online: {}", partition, failure.getMessage());
        } else if (partition.isOnline()) {
            if (failure instanceof StorageFailure) {
                LOG.error("Took {} offline, but no other partition: {}", partition, failure.getMessage());
            } else {
                LOG.error("Took {} offline: work on its files failed", partition, failure);
            }
            takeOfflineAlone(partition, failure, turn);
        }
    }

    /** Takes a partition offline if its newest segment has lost its name. The next start would not find its records. */
    public void checkFiles(Partition partition, ShardTurn turn) {
        if (partition.isOnline() && partition.log().hasLostActiveFile() && !leaveToRepair(partition, turn)) {
            IOException gone = new IOException(
                    partition.log().activeFile().path() + " was removed, moved or unmounted while in use");
            LOG.error("Took {} offline until the next start: {}", partition, gone.getMessage());
            takeOfflineAlone(partition, gone, turn);
        }
    }

    /** Notes a removed active segment as damage. Returns false if no repair can help, or the file has taken records since. */
    private boolean leaveToRepair(Partition partition, ShardTurn turn) {
        PartitionLog log = partition.log();
        ActiveFile file = log.activeFile();
        long fromOffset = Math.max(file.baseOffset(), log.logStartOffset());
        if (!partition.leadership().replicated() || fromOffset >= log.logEndOffset() || !file.isRemovedAlone(disk)) {
            return false;
        }
        Optional<OffsetRange> known = log.coldReads().damageAt(fromOffset);
        if (known.isEmpty()) {
            note(partition, new OffsetRange(fromOffset, log.logEndOffset()), file.path() + " was removed", turn);
        }
        return known.isEmpty() || known.get().toOffset() >= log.logEndOffset();
    }

    /** A file that was removed says nothing against its disk. */
    private static boolean missesOwnFile(Partition partition, StorageFailure failure) {
        return failure.getCause() instanceof NoSuchFileException missing
                && missing.getFile() != null
                && Path.of(missing.getFile()).startsWith(partition.log().folder());
    }

    /** The partitions that have gone offline in a working data folder, with the reasons. Safe from any thread. */
    public Map<TopicPartition, String> offlineAlone() {
        return offlineAlone.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().reason()));
    }

    /** The logs in working log directories that cannot be opened or created. Safe from any thread. */
    public Map<TopicPartition, OpeningFailure> unopened() {
        return Map.copyOf(unopened);
    }

    /** Notes why a partition that is not online has no log. */
    public void notOpened(TopicPartition name, OpeningFailure failure) {
        if (table.online(name) == null) {
            unopened.put(name, failure);
        }
    }

    /** Called when a replica has left this broker, or has come online. */
    void forget(TopicPartition name) {
        offlineAlone.remove(name);
        unopened.remove(name);
    }

    /**
     * Takes one partition of a working data folder offline, and reports the failure. Another replica can then lead. A
     * broken invariant is not reported. Otherwise clients could repeat the same request at the new leader, and break
     * that replica, too.
     */
    private void takeOfflineAlone(Partition partition, Throwable failure, ShardTurn turn) {
        takeOffline(partition, turn);
        offlineAlone.put(
                partition.name(),
                new Cause(partition.log().folder().getParent(), String.valueOf(failure.getMessage())));
        if (!(failure instanceof BrokenInvariantException)) {
            knowledge.logFailed(partition.topicId(), partition.name().partition());
        }
    }

    /** Takes a partition offline because its topic is tiered now, and reports it. Another replica can then lead. */
    void becameTiered(Partition partition, ShardTurn turn) {
        LOG.error("Took {} offline: {}", partition, TopicSettings.WHY_TIERED_IS_OFFLINE);
        takeOffline(partition, turn);
        notOpened(partition.name(), OpeningFailure.lasting(TopicSettings.WHY_TIERED_IS_OFFLINE));
        knowledge.logFailed(partition.topicId(), partition.name().partition());
    }

    /** Takes a failed data folder offline, with all its partitions, and reports the failure. */
    public void storageFailed(StorageFailure failure, ShardTurn turn) {
        takeOffline(failure.logDir(), turn);
        knowledge.logDirFailed(failure);
    }

    /** Takes all partitions of a failed data folder offline until the broker restarts. */
    void takeOffline(Path logDir, ShardTurn turn) {
        offlineAlone.values().removeIf(cause -> cause.logDir().equals(logDir));
        for (Partition partition : table.allOnline()) {
            if (partition.log().folder().getParent().equals(logDir)) {
                takeOffline(partition, turn);
            }
        }
    }

    private void takeOffline(Partition partition, ShardTurn turn) {
        noteUnclosed(partition);
        table.takeOffline(partition, turn);
        partition.log().closing().abandon();
    }

    /** Remembers that the data folder of this log was not closed cleanly, so that the next start recovers it. */
    void noteUnclosed(Partition partition) {
        unclosedDirs.add(partition.log().folder().getParent());
    }

    /** The data folders with logs that were not closed cleanly. */
    Set<Path> unclosedDirs() {
        return Set.copyOf(unclosedDirs);
    }
}
