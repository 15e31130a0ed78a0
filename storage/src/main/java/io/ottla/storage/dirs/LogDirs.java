package io.ottla.storage.dirs;

import static io.ottla.storage.dirs.FolderContent.folderOf;

import io.ottla.storage.Moment;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data folders in use, and which of them holds which partition. Belongs to one thread.
 *
 * <p>If a {@link StorageFailure} {@linkplain StorageFailure#concernsLogDir concerns} a whole data folder, the caller
 * {@link #takeOffline takes} the folder offline. The folder gets no more partitions. Its partitions are unavailable
 * until a restart.
 */
public final class LogDirs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirs.class);

    private final Disk disk;
    private final String clusterId;
    private final List<Path> configured;
    private final LogDir metadataDir;
    private final SpaceReserve reserve;
    private final Supplier<Uuid> ids;
    private final FolderRemoval removal;
    private final List<LogDir> online;
    private final List<AutoCloseable> locks;
    private final Placement placement = new Placement();
    private final FutureReplicas futures;
    private final FolderChoice choice;
    private final LogCreation creation;
    private final Journals journals;
    private final boolean ignoreCase;

    LogDirs(
            Disk disk,
            String clusterId,
            OpenRequest request,
            LogDir metadataDir,
            List<LogDir> online,
            List<AutoCloseable> locks) {
        this.disk = disk;
        this.clusterId = clusterId;
        this.configured = List.copyOf(request.paths());
        this.metadataDir = metadataDir;
        this.reserve = request.reserve();
        this.journals = new Journals(disk, reserve);
        this.ids = request.ids();
        this.removal = new FolderRemoval(disk, online);
        this.creation = new LogCreation(disk, removal, ids);
        this.futures = new FutureReplicas(this, disk, placement, removal, creation);
        this.online = new CopyOnWriteArrayList<>(online);
        this.choice = new FolderChoice(this.online, placement);
        this.locks = List.copyOf(locks);
        this.ignoreCase = ignoreCase(disk, online);
    }

    private static boolean ignoreCase(Disk disk, List<LogDir> dirs) {
        for (LogDir dir : dirs) {
            try {
                if (disk.exists(dir.path().resolve(MetaProperties.FILE_NAME.toUpperCase(Locale.ROOT)))) {
                    return true;
                }
            } catch (IOException unreadable) {
                // The folder goes offline at its first use.
                LOG.debug("Could not find out if file names ignore case in {}", dir, unreadable);
            }
        }
        return false;
    }

    /**
     * Locks the folders and formats the empty ones. A folder on a failed disk is offline from the start.
     *
     * @throws DataFolderException as {@link FoundFolders#find} does
     */
    public static LogDirs open(Disk disk, OpenRequest request) throws DataFolderException {
        try (FoundFolders found = FoundFolders.find(disk, request)) {
            return found.open();
        }
    }

    public String clusterId() {
        return clusterId;
    }

    /** The disk with the folders. Any thread may call this. */
    public Disk disk() {
        return disk;
    }

    public Journals journals() {
        return journals;
    }

    /** A new id, which makes the name of a folder unique. */
    public Uuid newId() {
        return ids.get();
    }

    /** The part of each volume that is kept free of records. */
    public SpaceReserve reserve() {
        return reserve;
    }

    /** The working folders, in the order of {@code log.dirs}. */
    public List<LogDir> online() {
        return List.copyOf(online);
    }

    /** The folders that have failed. Any thread may call this. */
    public List<Path> offline() {
        List<Path> paths = new ArrayList<>(configured);
        online.forEach(dir -> paths.remove(dir.path()));
        return List.copyOf(paths);
    }

    /**
     * The epoch that this broker had before its restart, if it stopped cleanly in all folders. Empty also when a folder
     * is offline, since the broker may not have stopped cleanly there.
     */
    public OptionalLong cleanShutdownBrokerEpoch() {
        Set<OptionalLong> epochs = new HashSet<>();
        online.forEach(dir -> epochs.add(dir.cleanShutdownBrokerEpoch()));
        return online.size() == configured.size() && epochs.size() == 1
                ? epochs.iterator().next()
                : OptionalLong.empty();
    }

    /** The folder for the metadata log. Partitions are placed in it only if {@code log.dirs} names it, too. */
    public LogDir metadataDir() {
        return metadataDir;
    }

    /**
     * The parameters of {@link #findPartitions}.
     *
     * @param metadataTopic the topic of the metadata log, which is left out
     * @param isOfCluster whether the cluster expects this log on this broker
     * @param replaces whether the first of two such logs of one partition has replaced the second
     * @param onFailure is told of each folder that cannot be read; the search goes on in the other folders
     * @param readers the threads that read the topic ids
     */
    public record Search(
            String metadataTopic,
            Predicate<FoundPartition> isOfCluster,
            BiPredicate<FoundPartition, FoundPartition> replaces,
            Consumer<StorageFailure> onFailure,
            Executor readers) {}

    /**
     * Finds the logs in the data folders at a start, and registers the logs that the cluster expects. The caller
     * {@link #setAside sets} any other log aside or {@link #discard discards} it. For example, a folder that was
     * offline may still hold the log of a deleted topic.
     *
     * <p>Recovery may shorten a log, so that the old recovery point lies beyond the new end. New records below that
     * point would count as flushed at the next start. So before the caller appends to the log, it must {@link #note
     * note} and {@link #write write} the changed offsets.
     *
     * @throws DataFolderException when two folders hold the same partition, and neither log has replaced the other
     */
    public List<FoundPartition> findPartitions(Search search) throws DataFolderException {
        List<FoundPartition> all = new ArrayList<>();
        DuplicateLogs duplicates = new DuplicateLogs(search.replaces());
        for (LogDir dir : List.copyOf(online)) {
            try {
                FolderContent content = FolderContent.read(disk, dir, search);
                List<FoundPartition> found = content.found();
                found.stream().filter(search.isOfCluster()).forEach(log -> place(log, duplicates));
                content.offsets()
                        .forEach((checkpoint, offsets) -> offsets.forEach(
                                (partition, offset) -> placement.noteFound(checkpoint, partition, dir, offset)));
                all.addAll(found);
            } catch (StorageFailure failure) {
                search.onFailure().accept(failure);
            }
        }
        duplicates.refuse();
        return all;
    }

    private void place(FoundPartition log, DuplicateLogs duplicates) {
        if (duplicates.admit(log)) {
            // The log must not inherit the offsets of one that it replaces.
            placement.remove(log.partition());
            placement.put(log.partition(), log.dir());
        }
    }

    // Checkpoints.

    /**
     * Sets the offsets of some partitions for the next {@link #write}. Other partitions keep their entries, since a
     * log that could not be opened may need its entry at a later start.
     */
    public void note(OffsetCheckpoint checkpoint, Map<TopicPartition, Long> offsets) {
        offsets.forEach((partition, offset) -> placement.note(checkpoint, partition, offset));
    }

    /**
     * Writes a folder's checkpoint, unless the file is up to date.
     *
     * @throws StorageFailure when the disk refuses; after a {@link io.ottla.storage.log.Shortage}, try again later
     */
    public void write(OffsetCheckpoint checkpoint, LogDir dir) {
        if (!placement.isOutdated(checkpoint, dir)) {
            return;
        }
        dir.checkPresent();
        dir.write(checkpoint, placement.contentOf(checkpoint, dir));
        placement.noteWritten(checkpoint, dir);
    }

    /** Gives the stored log starts a checksum. A wrong start of a leader would delete records on all replicas. */
    public void sealLogStarts() {
        placement.sealLogStarts();
    }

    /** The unfinished deletions from before this broker's restart. They are due now. */
    public List<PendingDeletions.Deletion> leftovers(long nowMs) {
        List<PendingDeletions.Deletion> deletions = new ArrayList<>();
        for (LogDir dir : online) {
            for (String name : FolderContent.list(disk, dir, PartitionFolder.State.DELETED::isOf)) {
                deletions.add(removal.deletionOf(dir, dir.path().resolve(name), nowMs));
            }
        }
        return deletions;
    }

    /** The copies of logs that are moving to another data folder. */
    public FutureReplicas futures() {
        return futures;
    }

    /** The folder that holds the partition. */
    public Optional<LogDir> dirOf(TopicPartition partition) {
        return placement.dirOf(partition);
    }

    /** The log of a partition, with the offsets that were last {@linkplain #note noted} for it. */
    public Optional<FoundPartition> logOf(TopicPartition partition, Uuid topicId) {
        return dirOf(partition)
                .map(dir -> FoundPartition.of(
                        partition, dir, Optional.of(topicId), checkpoint -> placement.offset(checkpoint, partition)));
    }

    /** Registers a log that is about to get its folder. */
    void place(FoundPartition log) {
        TopicPartition partition = log.partition();
        log.dir().checkPresent();
        removal.forceAllBut(log.dir());
        placement.put(partition, log.dir());
        choice.forget(partition);
        placement.note(
                OffsetCheckpoint.LOG_START_OFFSET, partition, log.checkpoint().logStartOffset());
        placement.note(
                OffsetCheckpoint.RECOVERY_POINT, partition, log.checkpoint().recoveryPoint());
        placement.note(OffsetCheckpoint.HIGH_WATERMARK, partition, log.highWatermark());
        log.checkpoint()
                .cleanedOffset()
                .ifPresent(offset -> placement.note(OffsetCheckpoint.CLEANER, partition, offset));
    }

    void unplace(TopicPartition partition) {
        placement.remove(partition);
    }

    /** True if file names that differ only in case are the same in any of the folders. Any thread may call this. */
    public boolean ignoreCase() {
        return ignoreCase;
    }

    /** Another log that has the folder of this partition, or would have it after a move between data folders. */
    public Optional<TopicPartition> holderOfFolder(TopicPartition partition) {
        return ignoreCase ? placement.otherSpellingOf(partition) : Optional.empty();
    }

    public List<TopicPartition> partitionsIn(LogDir dir) {
        return placement.partitionsIn(dir);
    }

    /**
     * Creates a partition's folder, with an empty log, in the data folder that was {@linkplain #choose chosen} for it.
     * Without a choice, the least filled data folder gets the partition.
     *
     * @param isCopied whether other brokers have replicas. In that case the topic's id is forced to disk. If a power
     *     failure removed the id, a later topic of the same name could take over this log, and differ from the other
     *     replicas
     * @throws StorageFailure when the disk refuses. Take the folder offline and try again. After a
     *     {@link io.ottla.storage.log.Shortage}, only try again later
     */
    public RecoveredLog create(
            TopicPartition partition,
            Uuid topicId,
            LogConfig config,
            ProducerSettings producerSettings,
            boolean isCopied,
            long nowMs) {
        dirOf(partition).ifPresent(dir -> {
            throw new IllegalStateException("the log of " + partition + " exists already, in " + dir);
        });
        LogDir dir = choice.dirOfNew(partition);
        dir.checkPresent();
        forgetEarlierLog(partition, dir);
        RecoveryRequest request =
                RecoveryRequest.ofNew(partition, folderOf(dir, partition), config, producerSettings, nowMs);
        RecoveredLog log = creation.create(dir, online, request, topicId, isCopied);
        placement.put(partition, dir);
        choice.forget(partition);
        return log;
    }

    /**
     * Removes the offsets of an earlier log of this partition from the checkpoints. Otherwise, a leader that restarts
     * after a kill would begin with the old high watermark. It would treat new records as committed before any follower
     * has them.
     */
    void forgetEarlierLog(TopicPartition partition, LogDir dir) {
        for (OffsetCheckpoint checkpoint : OffsetCheckpoint.values()) {
            if (placement.isOverstated(checkpoint, partition, dir)) {
                write(checkpoint, dir);
            }
        }
    }

    /**
     * Stores the topic id of a log that was found without one, and forces it to disk. Without the id, a later topic of
     * the same name could take over the log.
     */
    public void writeTopicId(FoundPartition found, Uuid topicId) {
        try {
            PartitionMetadata.write(disk, found.folder(), topicId);
            PartitionMetadata.force(disk, found.folder());
        } catch (IOException refused) {
            throw StorageFailure.of(found.dir().path(), "writing the topic id of " + found.partition(), refused);
        }
    }

    /** The folders with these ids get no new partitions, unless all folders are cordoned. */
    public void cordon(List<Uuid> ids) {
        choice.cordon(ids);
    }

    /**
     * Remembers where to create a partition. The choice is ignored if {@code dir} is offline or cordoned when the
     * partition is created.
     */
    public void choose(TopicPartition partition, LogDir dir) {
        choice.choose(partition, dir);
    }

    /**
     * Deletes a partition. The caller has closed its log. The folder is renamed at once, and deleted after a delay. If
     * a full disk has no room for the new name, the folder is deleted at once.
     *
     * @param id makes the name of the deleted folder unique
     * @param delayMs {@code file.delete.delay.ms}
     */
    public Optional<PendingDeletions.Deletion> delete(TopicPartition partition, Uuid id, long nowMs, long delayMs) {
        return placement
                .remove(partition)
                .flatMap(from -> removal.delete(
                        from,
                        folderOf(from, partition),
                        PartitionFolder.deletedNameOf(partition, id),
                        Moment.later(nowMs, delayMs)));
    }

    /**
     * Renames the folder of a log that the cluster does not know, and keeps it. Returns the new path.
     *
     * @param id makes the new name unique
     */
    public Path setAside(FoundPartition stray, Uuid id) {
        return removal.rename(stray.dir(), stray.folder(), PartitionFolder.strayNameOf(stray.partition(), id));
    }

    /** Deletes a log that was found at the start and belongs to a deleted topic. Works like {@link #delete}. */
    public Optional<PendingDeletions.Deletion> discard(FoundPartition stray, Uuid id, long dueMs) {
        return removal.delete(stray.dir(), stray.folder(), PartitionFolder.deletedNameOf(stray.partition(), id), dueMs);
    }

    /** Takes a folder out of use; returns the partitions that it held. */
    public List<TopicPartition> takeOffline(Path path) {
        List<TopicPartition> lost = new ArrayList<>();
        for (LogDir dir : List.copyOf(online)) {
            if (dir.path().equals(path)) {
                online.remove(dir);
                lost.addAll(partitionsIn(dir));
            }
        }
        lost.forEach(placement::remove);
        return lost;
    }

    /**
     * Marks the folders as cleanly stopped. To be called after all logs are closed and all checkpoints are written,
     * just before {@link #close}.
     *
     * @param disorderly folders with logs that could not be opened or closed; they get no marker
     */
    public void markCleanShutdown(long brokerEpoch, Set<LogDir> disorderly) {
        for (LogDir dir : online) {
            try {
                // Closing a log does not make its folder durable. This call does it for all logs.
                disk.forceDirectory(dir.path());
                if (disorderly.contains(dir) || dir.absence().isPresent()) {
                    LOG.warn(
                            "{} is not marked as cleanly stopped: some of its logs could not be opened or closed", dir);
                } else if (journals.delete(dir)) {
                    removal.hideRebuildsIn(dir);
                    CleanShutdownMarker.write(disk, dir.path(), brokerEpoch);
                }
            } catch (IOException refused) {
                LOG.error(
                        "Could not mark {} as cleanly stopped. The next start recovers its logs: {}",
                        dir,
                        refused.getMessage());
            }
        }
    }

    /** Releases the locks of the folders. */
    @Override
    public void close() {
        journals.close();
        FoundFolders.release(locks);
    }
}
