package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Installation;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.FutureFolder;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.PendingDeletions;
import io.ottla.storage.log.RecoveredLog;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes the folders of partitions, and takes failed data folders offline. Owned by the {@link
 * KeeperThread}, which may block on the disk. {@link StartupRecovery} opens the logs that are found at the start.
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
    private final Executor recoverers;
    private final OfflineDirs offlineDirs;
    private final ReplicaDirs replicaDirs;
    private final CheckpointWriter checkpoints;
    /** The number of running deletions for each partition name. */
    private final Map<TopicPartition, Integer> deleting = new HashMap<>();

    private final Map<TopicPartition, Runnable> openAfterDeletion = new HashMap<>();
    private final StartupRecovery recovery;
    private final Set<Path> unclosedDirs = new HashSet<>();
    /** The missing logs that may be in an offline data folder. Empty except during {@link #openAtStart}. */
    private Set<TopicPartition> mayLieOffline = Set.of();
    /** The view that is being applied to the logs. {@link #views} may already have a newer one. */
    private ClusterView applied;
    /** Cancels the move of a replica. Returns false if the swap has begun. {@link #swapped} is called at its end. */
    private Predicate<TopicPartition> cancelMove = name -> true;
    /** The replicas whose logs were being swapped when a data folder failed. */
    private final Set<TopicPartition> swapping = new HashSet<>();

    private int waitingDeletions;
    /** True while the start looks for logs. One that was moved by hand may not have been found yet. */
    private boolean isSearching;
    /** The reports of failed data folders that wait until the search and all swaps have ended. */
    private final List<Runnable> failureReports = new ArrayList<>();
    /** Tells the controller in which data folders replicas lie. */
    private Consumer<List<Assignment>> folderReports = replicas -> {};

    /** @param recoverers the threads that recover logs */
    LogFolderOwner(
            LogDirs dirs,
            ClusterViews views,
            Partitions partitions,
            KeeperThread keeper,
            Executor recoverers,
            OfflineDirs offlineDirs) {
        this.dirs = dirs;
        this.views = views;
        this.partitions = partitions;
        this.keeper = keeper;
        this.recoverers = recoverers;
        this.offlineDirs = offlineDirs;
        this.replicaDirs = new ReplicaDirs(dirs);
        this.checkpoints = new CheckpointWriter(dirs, keeper, this::failed);
        this.applied = views.current();
        this.recovery = new StartupRecovery(dirs, views, partitions, keeper, recoverers, new StartupRecovery.Owner() {
            @Override
            public void failed(StorageFailure failure) {
                LogFolderOwner.this.failed(failure);
            }

            @Override
            public boolean isDeleting(TopicPartition name) {
                return deleting.containsKey(name);
            }

            @Override
            public void openingFailed(TopicPartition name) {
                LogFolderOwner.this.openingFailed(name);
            }

            @Override
            public void reportFailed(Uuid topicId, int partition) {
                LogFolderOwner.this.reportFailed(topicId, partition);
            }

            @Override
            public CheckpointWriter checkpoints() {
                return checkpoints;
            }
        });
    }

    LogDirs dirs() {
        return dirs;
    }

    CheckpointWriter checkpoints() {
        return checkpoints;
    }

    void cancelMovesWith(Predicate<TopicPartition> cancelMove) {
        this.cancelMove = cancelMove;
    }

    /** Notes the view that is applied next. When a data folder fails, its replicas are looked up there. */
    void follow(ClusterView view) {
        applied = view;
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
        follow(view);
        isSearching = true;
        List<FutureFolder> unfinished =
                dirs.futures().settle(name -> replicaDirs.isLostReplica(view, name), this::takeOffline);
        List<FoundPartition> known = new ArrayList<>();
        List<FoundPartition> unknown = new ArrayList<>();
        for (FoundPartition found : find(view)) {
            (isOfCluster(found, view) ? known : unknown).add(found);
        }
        isSearching = false;
        reportFailures();
        if (!unknown.isEmpty()) {
            new UnknownLogs(dirs, keeper, this::deleteLater, this::failed).remove(unknown, deletedTopics.get(), view);
        }
        try {
            dirs.leftovers(keeper.nowMs()).forEach(this::deleteLater);
        } catch (StorageFailure failure) {
            failed(failure);
        }
        recovery.recoverAll(known, view);
        return unfinished;
    }

    private List<FoundPartition> find(ClusterView view) {
        try {
            return dirs.findPartitions(new LogDirs.Search(
                    TopicNames.METADATA_LOG, found -> isOfCluster(found, view), this::takeOffline, recoverers));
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
        if (dirs.offline().isEmpty()) {
            MissingLogs.warn(missing, view);
        } else {
            mayLieOffline = missing;
        }
        opening.run();
        mayLieOffline = Set.of();
    }

    /** Creates the log of a partition, unless it exists. */
    void open(TopicPartition name, Uuid topicId, ClusterView view) {
        if (deleting.containsKey(name)) {
            // An earlier topic of this name is being deleted, and its folder still has the name.
            openAfterDeletion.put(name, () -> open(name, topicId, view));
            return;
        }
        // The folder of the metadata log belongs to the controller, even if the cluster has a topic of that name.
        if (dirs.dirOf(name).isPresent() || name.topic().equals(TopicNames.METADATA_LOG)) {
            return;
        }
        if (mayLieOffline.contains(name)) {
            LOG.error(
                    "Did not create a log for {}: the old one may be in a data folder that is offline, one of {}",
                    name,
                    dirs.offline());
            openingFailed(name);
            return;
        }
        TopicSettings settings = view.settingsOf(name.topic());
        if (!view.canServe(settings)) {
            LOG.error("Did not create a log for {}: {}", name, TopicSettings.WHY_TIERED_IS_OFFLINE);
            openingFailed(name);
            reportFailed(topicId, name.partition());
            return;
        }
        while (!dirs.online().isEmpty()) {
            try {
                RecoveredLog log = dirs.create(
                        name,
                        topicId,
                        settings.log(),
                        views.current().producers(),
                        isCopied(topicId, name.partition(), view),
                        keeper.nowMs());
                checkpoints.ledgers().created(log, view.image().topics().partition(topicId, name.partition()));
                PartitionTable table = partitions.tableOf(name);
                views.opened(log, topicId, 0)
                        .ifPresent(opened -> table.shard().sendEvenIfFull(new Installation(table, List.of(opened))));
                replicaDirs.created(new ReplicaId(topicId, name.partition()));
                reportFolder(topicId, name.partition());
                return;
            } catch (Shortage shortage) {
                LOG.error("Could not create {}; trying again in {} ms: {}", name, PAUSE_MS, shortage.getMessage());
                openingFailed(name);
                report(replicaDirs.notCreated(views.current(), new ReplicaId(topicId, name.partition())));
                keeper.later(PAUSE_MS, () -> openIfStillThere(name, topicId));
                return;
            } catch (StorageFailure failure) {
                failed(failure);
                if (!failure.concernsLogDir()) {
                    reportFailed(topicId, name.partition());
                    break;
                }
            }
        }
        openingFailed(name);
    }

    private static boolean isCopied(Uuid topicId, int partition, ClusterView view) {
        PartitionRegistration registration = view.image().topics().partition(topicId, partition);
        return registration != null && registration.replicas().size() > 1;
    }

    /** Tells the partition's shard that its log cannot be opened. */
    private void openingFailed(TopicPartition name) {
        PartitionTable table = partitions.tableOf(name);
        table.shard().sendEvenIfFull(turn -> table.lifecycle().openingFailed(name, turn));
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
        deleting.merge(name, 1, Integer::sum);
        openAfterDeletion.remove(name);
        PartitionTable table = partitions.tableOf(name);
        table.shard().sendEvenIfFull(turn -> {
            table.lifecycle()
                    .remove(name, topicId, turn)
                    .ifPresent(partition -> partition.log().abandon());
            keeper.execute(() -> recovery.whenIdle(name, () -> deleted(name, topicId, delayMs)));
        });
    }

    private void deleted(TopicPartition name, Uuid topicId, long delayMs) {
        replicaDirs.deleted(topicId, name.partition());
        discard(name, delayMs);
        checkpoints.ledgers().forget(topicId, name.partition());
        if (deleting.merge(name, -1, Integer::sum) > 0) {
            return;
        }
        deleting.remove(name);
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
            failed(failure);
        }
    }

    void deleteLater(PendingDeletions.Deletion deletion) {
        if (waitingDeletions == WAITING_DELETIONS_MAX) {
            run(deletion);
            return;
        }
        waitingDeletions++;
        keeper.later(deletion.dueMs() - keeper.nowMs(), () -> {
            waitingDeletions--;
            run(deletion);
        });
    }

    /** Deletes files whose {@code file.delete.delay.ms} has passed. */
    void run(PendingDeletions.Deletion deletion) {
        try {
            deletion.run(dirs.disk());
        } catch (Shortage shortage) {
            keeper.later(PAUSE_MS, () -> run(deletion));
        } catch (StorageFailure failure) {
            failed(failure);
        }
    }

    /** Takes a data folder offline after a failure, unless the failure concerns a single file only. */
    void failed(StorageFailure failure) {
        if (failure.concernsLogDir()) {
            takeOffline(failure);
        } else {
            LOG.error("Skipped an operation that failed: {}", failure.getMessage());
        }
    }

    /** Takes a data folder offline, whatever the reason. Does nothing if it is offline already. */
    private void takeOffline(StorageFailure failure) {
        for (LogDir dir : dirs.online()) {
            if (dir.path().equals(failure.logDir())) {
                LOG.error("Took the data folder {} offline until the next start: {}", dir, failure.getMessage());
                LOG.debug("Stack trace of the failure of {}", dir, failure);
                List<TopicPartition> lost = dirs.takeOffline(dir.path());
                takeOffline(dir.path());
                lost.forEach(this::openingFailed);
                // A log that is being deleted may have the same name as a new replica.
                lost.removeIf(deleting::containsKey);
                lost.stream().filter(cancelMove.negate()).forEach(swapping::add);
                lost.removeIf(swapping::contains);
                List<Assignment> inDir = replicaDirs.lost(applied, dir, lost);
                failureReports.add(() -> {
                    List<Assignment> places = replicaDirs.misplaced(applied, deleting.keySet());
                    places.addAll(inDir);
                    offlineDirs.failed(dir, places);
                });
                reportFailures();
                checkpoints.ledgers().folderFailed(dir);
                if (dirs.online().isEmpty()) {
                    offlineDirs.noneLeft(failure);
                }
            }
        }
    }

    private void reportFailures() {
        if (!isSearching && swapping.isEmpty()) {
            failureReports.forEach(Runnable::run);
            failureReports.clear();
        }
    }

    /**
     * Called when the move of a replica has ended. Failed data folders are reported only then. If the replica has left
     * such a folder, the controller would otherwise take its records for lost.
     */
    void moveEnded(TopicPartition name) {
        swapping.remove(name);
        reportFailures();
    }

    /**
     * Called when the swap of a moving replica has ended, with its log in {@code dir}. Reports the replica if this
     * folder has failed.
     */
    void swapped(TopicPartition name, Uuid topicId, LogDir dir) {
        if (!dirs.online().contains(dir) && !deleting.containsKey(name)) {
            takeOffline(dir.path());
            offlineDirs.failed(dir, List.of(new Assignment(dir.id(), topicId, name.partition())));
        }
    }

    private void takeOffline(Path path) {
        partitions.shards().forEach(shard -> {
            PartitionTable table = partitions.tableOf(shard);
            shard.sendEvenIfFull(turn -> table.lifecycle().takeOffline(path, turn));
        });
    }

    /**
     * Reports the replicas whose data folders the controller must learn ({@link ReplicaDirs#misplaced}). From then on,
     * also checks each replica that is created or moves to another data folder.
     */
    void reportMisplaced(Consumer<List<Assignment>> reports) {
        folderReports = reports;
        reportMisplaced();
    }

    /** Repeats these reports. The controller refuses them while the cluster has an old {@code metadata.version}. */
    void reportMisplaced() {
        folderReports.accept(replicaDirs.misplaced(applied, deleting.keySet()));
    }

    /** Reports the data folder of a replica if the controller must learn it. */
    void reportFolder(Uuid topicId, int partition) {
        ClusterView view = views.current();
        TopicImage topic = view.image().topics().topic(topicId);
        report(topic == null ? List.of() : replicaDirs.misplaced(view, topic, partition));
    }

    ReplicaDirs replicaDirs() {
        return replicaDirs;
    }

    void report(List<Assignment> found) {
        if (!found.isEmpty()) {
            folderReports.accept(found);
        }
    }

    /** Reports a replica whose log has failed. Another replica then leads, or the partition counts as offline. */
    void reportFailed(Uuid topicId, int partition) {
        folderReports.accept(List.of(replicaDirs.markFailed(topicId, partition)));
    }
}
