package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Installation;
import io.ottla.broker.data.partition.OpeningFailure;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.FutureFolder;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.log.CompleteSegments;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes the folders of partitions. Owned by the {@link KeeperThread}, which may block on the disk. {@link
 * StartupRecovery} opens the logs that are found at the start.
 */
final class LogFolderOwner {
    private static final Logger LOG = LoggerFactory.getLogger(LogFolderOwner.class);
    private static final long PAUSE_MS = 1_000;
    /** Beyond this number, folders are deleted without delay. Clients could otherwise fill the heap by deleting topics. */
    static final int WAITING_DELETIONS_MAX = 2_000;

    private final LogDirs dirs;
    private final ClusterViews views;
    private final Partitions partitions;
    private final KeeperThread keeper;
    private final UrgentTasks urgent;
    private final DeletionSteps deletions;
    private final Executor recoverers;
    private final Ledgers ledgers;
    private final FolderStatus status;
    private final CheckpointWriter checkpoints;
    /** The number of running deletions for each partition name. */
    private final Map<TopicPartition, Integer> deleting = new HashMap<>();

    private final Map<TopicPartition, Runnable> openAfterDeletion = new HashMap<>();

    /** For each closed log that may go to the bin, the result of {@code LogClosing.setAside}. */
    private final Map<TopicPartition, CompleteSegments> completeSegments = new HashMap<>();

    private final SharedFolders sharedFolders;
    private final VanishedCopies vanishedCopies;
    private final StartupRecovery recovery;
    private final Set<Path> unclosedDirs = new HashSet<>();
    /** The logs that may be in an offline data folder, if they are missing. Empty except during {@link #openAtStart}. */
    private Set<TopicPartition> mayLieOffline = Set.of();

    private int waitingDeletions;

    /** Set before the start. */
    private volatile LogBin bin = LogBin.NONE;

    LogFolderOwner(
            LogDirs dirs,
            ClusterViews views,
            Partitions partitions,
            DiskThreads threads,
            Ledgers ledgers,
            OfflineDirs offlineDirs) {
        this.dirs = dirs;
        this.views = views;
        this.partitions = partitions;
        this.keeper = threads.keeper();
        this.urgent = new UrgentTasks(keeper);
        this.recoverers = threads.recoverers();
        this.ledgers = ledgers;
        this.status = new FolderStatus(dirs, views, partitions, ledgers, offlineDirs, deleting.keySet());
        this.deletions = new DeletionSteps(dirs.disk(), partitions.jobs(), keeper, status::failed);
        this.sharedFolders = new SharedFolders(dirs, deleting::containsKey);
        this.vanishedCopies = new VanishedCopies(views, status);
        this.checkpoints = new CheckpointWriter(dirs, keeper, status::failed);
        this.recovery = new StartupRecovery(dirs, views, partitions, threads, ledgers, new StartupRecovery.Owner() {
            @Override
            public void failed(StorageFailure failure) {
                status.failed(failure);
            }

            @Override
            public boolean isDeleting(TopicPartition name) {
                return deleting.containsKey(name);
            }

            @Override
            public void openingFailed(TopicPartition name, OpeningFailure failure) {
                status.openingFailed(name, failure);
            }

            @Override
            public void reportFailed(Uuid topicId, int partition) {
                status.reportFailed(topicId, partition);
            }

            @Override
            public CheckpointWriter checkpoints() {
                return checkpoints;
            }
        });
    }

    void useBin(LogBin given) {
        bin = given;
    }

    LogBin bin() {
        return bin;
    }

    LogDirs dirs() {
        return dirs;
    }

    CheckpointWriter checkpoints() {
        return checkpoints;
    }

    SharedFolders sharedFolders() {
        return sharedFolders;
    }

    UrgentTasks urgent() {
        return urgent;
    }

    StartupRecovery recovery() {
        return recovery;
    }

    FolderStatus status() {
        return status;
    }

    /**
     * Opens the logs of the partitions that this broker has according to the cluster's metadata. Deletes the logs of
     * {@code deletedTopics}. Any other log is kept in a folder whose name ends in {@code -stray}.
     *
     * @return the unfinished copies of logs that were moving to another data folder
     * @throws IllegalStateException when two data folders hold the same partition. Only the operator can decide which
     *     log is the right one.
     */
    List<FutureFolder> openFound(ClusterView view, Supplier<Set<Uuid>> deletedTopics) {
        status.follow(view);
        status.searchBegins();
        List<FutureFolder> unfinished =
                dirs.futures().settle(name -> status.replicaDirs().isLostReplica(view, name), status::takeOffline);
        List<FoundPartition> known = new ArrayList<>();
        List<FoundPartition> unknown = new ArrayList<>();
        List<FoundPartition> replaced = new ArrayList<>();
        for (FoundPartition found : find(view)) {
            if (!isOfCluster(found, view)) {
                unknown.add(found);
            } else if (dirs.dirOf(found.partition()).orElse(found.dir()).equals(found.dir())) {
                known.add(found);
            } else {
                replaced.add(found);
            }
        }
        status.searchEnded();
        replaced.forEach(former -> ReplacedLogs.setAside(former, dirs, status::failed));
        if (!unknown.isEmpty()) {
            new UnknownLogs(dirs, keeper, this::deleteLater, status::failed)
                    .remove(unknown, deletedTopics.get(), bin, view);
        }
        try {
            for (PendingDeletions.Deletion leftover : dirs.leftovers(keeper.nowMs())) {
                bin.noteLeftover(leftover);
                deleteLater(leftover);
            }
        } catch (StorageFailure failure) {
            status.failed(failure);
        }
        if (dirs.offline().isEmpty()) {
            known.addAll(adoptAtStart(view));
        }
        recovery.recoverAll(known, view);
        return unfinished;
    }

    /** These logs are recovered with the others, so that the broker does not register as one that has lost them. */
    private List<FoundPartition> adoptAtStart(ClusterView view) {
        List<FoundPartition> adopted = new ArrayList<>();
        for (ClusterView.Hosted replica : bin == LogBin.NONE ? List.<ClusterView.Hosted>of() : view.hosted()) {
            try {
                if (dirs.dirOf(replica.name()).isEmpty()) {
                    bin.adopt(replica.name(), view).ifPresent(adopted::add);
                }
            } catch (StorageFailure failure) {
                LOG.debug("The creation of {} tries the bin again, and reports a failure", replica.name(), failure);
            }
        }
        return adopted;
    }

    private List<FoundPartition> find(ClusterView view) {
        try {
            return dirs.findPartitions(new LogDirs.Search(
                    TopicNames.METADATA_LOG,
                    found -> isOfCluster(found, view),
                    (log, other) -> ReplacedLogs.replaces(log, other, view),
                    status::takeOffline,
                    recoverers));
        } catch (DataFolderException unusable) {
            throw new IllegalStateException(unusable.getMessage(), unusable);
        }
    }

    /** True if a log belongs to a current topic on this broker, and not to an earlier topic of the same name. */
    private static boolean isOfCluster(FoundPartition found, ClusterView view) {
        PartitionRegistration registration = view.image()
                .topics()
                .partition(found.partition().topic(), found.partition().partition());
        if (registration == null || !registration.replicas().contains(view.nodeId())) {
            return false;
        }
        return found.isOf(view.image().topics().topic(found.partition().topic()).id());
    }

    /**
     * Ends the retries of failed recoveries. Called before the logs are closed. Nobody would close a log that opens
     * later.
     */
    void stopRecovering() {
        recovery.stop();
    }

    /** Remembers data folders with logs that were not closed cleanly. */
    void noteUnclosed(Set<Path> dirs) {
        unclosedDirs.addAll(dirs);
    }

    /** The data folders with logs that the next start has to recover. */
    Set<LogDir> uncleanDirs() {
        Set<LogDir> found = new LinkedHashSet<>(recovery.unrecoveredDirs());
        dirs.online().stream().filter(dir -> unclosedDirs.contains(dir.path())).forEach(found::add);
        return found;
    }

    /**
     * Runs {@code opening}, which creates the missing logs of partitions. If a data folder is offline, only partitions
     * that are new on this broker get a log. The log of any other may be in that folder, and would clash with a new log
     * when the folder is back.
     *
     * @param beforeStop the topics that the broker knew when it last stopped
     */
    void openAtStart(ClusterView view, TopicsImage beforeStop, Runnable opening) {
        SortedSet<TopicPartition> missing = MissingLogs.find(dirs, view, beforeStop);
        mayLieOffline = new HashSet<>();
        if (dirs.offline().isEmpty()) {
            MissingLogs.warn(missing, view);
        } else {
            mayLieOffline.addAll(missing);
        }
        // The folder of a log that is there may fail meanwhile.
        for (LogDir dir : dirs.online()) {
            mayLieOffline.addAll(dirs.partitionsIn(dir));
        }
        opening.run();
        mayLieOffline = Set.of();
    }

    /** Creates the log of a partition, unless it exists. */
    void open(TopicPartition name, Uuid topicId, ClusterView view) {
        urgent.runWaiting();
        if (deleting.containsKey(name)) {
            // An earlier topic of this name is being deleted, and its folder still has the name.
            openAfterDeletion.put(name, () -> open(name, topicId, view));
            return;
        }
        // The folder of the metadata log belongs to the controller, even if the cluster has a topic of that name.
        if (dirs.dirOf(name).isPresent() || name.topic().equals(TopicNames.METADATA_LOG)) {
            return;
        }
        if (mayLieOffline.contains(name) && !dirs.offline().isEmpty()) {
            LOG.error(
                    "Did not create a log for {}: the old one may be in a log directory that is offline, one of {}",
                    name,
                    dirs.offline());
            status.openingFailed(name);
            return;
        }
        TopicSettings settings = view.settingsOf(name.topic());
        if (!view.canServe(settings)) {
            LOG.error("Did not create a log for {}: {}", name, TopicSettings.WHY_TIERED_IS_OFFLINE);
            status.openingFailed(name, OpeningFailure.lasting(TopicSettings.WHY_TIERED_IS_OFFLINE));
            status.reportFailed(topicId, name.partition());
            return;
        }
        if (!sharedFolders.postpones(name, () -> openIfStillThere(name, topicId))) {
            create(name, topicId, settings, view);
        } else if (sharedFolders.isBlocked(name)) {
            status.openingFailed(name);
            status.report(status.replicaDirs().notCreated(views.current(), new ReplicaId(topicId, name.partition())));
        }
    }

    private void create(TopicPartition name, Uuid topicId, TopicSettings settings, ClusterView view) {
        while (!dirs.online().isEmpty()) {
            try {
                Optional<FoundPartition> adopted = bin.adopt(name, view);
                if (adopted.isPresent()) {
                    recovery.recoverAdopted(adopted.get(), topicId, view);
                } else if (vanishedCopies.postpones(name, topicId, bin)) {
                    keeper.later(PAUSE_MS, () -> openIfStillThere(name, topicId));
                    return;
                } else {
                    createEmpty(name, topicId, settings, view);
                }
                vanishedCopies.forget(topicId, name.partition());
                status.replicaDirs().created(new ReplicaId(topicId, name.partition()));
                status.reportFolder(topicId, name.partition());
                return;
            } catch (Shortage shortage) {
                LOG.error("Could not create {}; trying again in {} ms: {}", name, PAUSE_MS, shortage.getMessage());
                status.openingFailed(name, OpeningFailure.passing(shortage.getMessage()));
                status.report(
                        status.replicaDirs().notCreated(views.current(), new ReplicaId(topicId, name.partition())));
                keeper.later(PAUSE_MS, () -> openIfStillThere(name, topicId));
                return;
            } catch (StorageFailure failure) {
                status.failed(failure);
                if (!failure.concernsLogDir()) {
                    status.reportFailed(topicId, name.partition());
                    status.openingFailed(name, OpeningFailure.lasting(failure.getMessage()));
                    return;
                }
            }
        }
        status.openingFailed(name);
    }

    private void createEmpty(TopicPartition name, Uuid topicId, TopicSettings settings, ClusterView view) {
        RecoveredLog log = dirs.create(
                name,
                topicId,
                settings.log(),
                views.current().producers(),
                isCopied(topicId, name.partition(), view),
                keeper.nowMs());
        ledgers.created(log, view.image().topics().partition(topicId, name.partition()));
        ShardWiring wiring = partitions.wiringOf(name);
        wiring.shard()
                .sendEvenIfFull(
                        new Installation(wiring.lifecycle(), views, List.of(new Installation.Item(log, topicId, 0))));
    }

    private static boolean isCopied(Uuid topicId, int partition, ClusterView view) {
        PartitionRegistration registration = view.image().topics().partition(topicId, partition);
        return registration != null && registration.replicas().size() > 1;
    }

    private void openIfStillThere(TopicPartition name, Uuid topicId) {
        ClusterView view = views.current();
        PartitionRegistration partition = view.image().topics().partition(topicId, name.partition());
        if (partition != null && partition.replicas().contains(view.nodeId())) {
            open(name, topicId, view);
        }
    }

    /** Removes a partition from its shard, and then deletes its folder. */
    void delete(TopicPartition name, Uuid topicId, long delayMs) {
        delete(name, topicId, delayMs, () -> {});
    }

    /** Like {@link #delete}, for a partition of a deleted topic. Its log may go to the bin. */
    void deleteWithTopic(TopicPartition name, Uuid topicId, long delayMs, ClusterView last) {
        Runnable labelling = () -> dirs.logOf(name, topicId)
                .ifPresent(log -> bin.label(
                        log,
                        last,
                        ledgers.conditionOf(topicId, name.partition()),
                        completeSegments.getOrDefault(name, CompleteSegments.NONE)));
        delete(name, topicId, delayMs, labelling);
    }

    private void delete(TopicPartition name, Uuid topicId, long delayMs, Runnable whenClosed) {
        deleting.merge(name, 1, Integer::sum);
        openAfterDeletion.remove(name);
        removeFromShard(
                name,
                topicId,
                () -> keeper.execute(() -> recovery.whenIdle(name, () -> deleted(name, topicId, delayMs, whenClosed))));
    }

    /** Closes a partition, if it is open, and leaves its folder alone. Runs {@code then} on the shard. Called from any thread. */
    void removeFromShard(TopicPartition name, Uuid topicId, Runnable then) {
        ShardWiring wiring = partitions.wiringOf(name);
        wiring.shard().sendEvenIfFull(turn -> {
            wiring.lifecycle().remove(name, topicId, turn).ifPresent(partition -> abandon(partition, turn.nowMs()));
            then.run();
        });
    }

    /** The bin needs the log's last offsets, and the checkpoints may be a minute behind. Called on the shard. */
    private void abandon(Partition partition, long nowMs) {
        PartitionLog log = partition.log();
        if (bin == LogBin.NONE || views.current().nameOf(partition.topicId()) != null) {
            log.closing().abandon();
            return;
        }
        CompleteSegments complete = log.closing().setAside(nowMs);
        Map<OffsetCheckpoint, Long> last = new EnumMap<>(OffsetCheckpoint.class);
        last.put(OffsetCheckpoint.LOG_START_OFFSET, log.logStartOffset());
        last.put(OffsetCheckpoint.RECOVERY_POINT, log.recoveryPoint());
        last.put(OffsetCheckpoint.HIGH_WATERMARK, log.highWatermark());
        log.compactor().cleanedOffset().ifPresent(offset -> last.put(OffsetCheckpoint.CLEANER, offset));
        TopicPartition name = partition.name();
        urgent.execute(() -> {
            last.forEach((checkpoint, offset) -> dirs.note(checkpoint, Map.of(name, offset)));
            completeSegments.put(name, complete);
        });
    }

    private void deleted(TopicPartition name, Uuid topicId, long delayMs, Runnable whenClosed) {
        urgent.runWaiting();
        whenClosed.run();
        completeSegments.remove(name);
        status.replicaDirs().deleted(topicId, name.partition());
        vanishedCopies.forget(topicId, name.partition());
        discard(name, delayMs);
        ledgers.forget(topicId, name.partition());
        if (deleting.merge(name, -1, Integer::sum) > 0) {
            return;
        }
        deleting.remove(name);
        sharedFolders.deleted(name);
        Runnable open = openAfterDeletion.remove(name);
        if (open != null) {
            open.run();
        }
    }

    private void discard(TopicPartition name, long delayMs) {
        recovery.forget(name);
        try {
            dirs.delete(name, dirs.newId(), keeper.nowMs(), delayMs).ifPresent(this::deleteLater);
        } catch (StorageFailure failure) {
            status.failed(failure);
        }
    }

    void deleteLater(PendingDeletions.Deletion deletion) {
        if (bin.takes(deletion)) {
            return;
        }
        if (waitingDeletions == WAITING_DELETIONS_MAX) {
            run(deletion);
            return;
        }
        waitingDeletions++;
        keeper.later(deletion.dueMs() - keeper.nowMs(), () -> {
            urgent.runWaiting();
            waitingDeletions--;
            run(deletion);
        });
    }

    /** Deletes files whose {@code file.delete.delay.ms} has passed. */
    void run(PendingDeletions.Deletion deletion) {
        deletions.add(deletion);
    }
}
