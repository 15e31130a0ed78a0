package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.OpeningFailure;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes failed data folders offline. Tells the controller which folders and logs have failed, and in which folders
 * replicas lie. Owned by the {@link KeeperThread}.
 */
final class FolderStatus {
    private static final Logger LOG = LoggerFactory.getLogger(FolderStatus.class);

    private final LogDirs dirs;
    private final ClusterViews views;
    private final Partitions partitions;
    private final Ledgers ledgers;
    private final OfflineDirs offlineDirs;
    private final ReplicaDirs replicaDirs;
    private final Set<TopicPartition> deleting;
    /** The view that is being applied to the logs. {@link #views} may already have a newer one. */
    private ClusterView applied;
    /** Cancels the move of a replica. Returns false if the swap has begun. {@link #swapped} is called at its end. */
    private Predicate<TopicPartition> cancelMove = name -> true;
    /** The replicas whose logs were being swapped when a data folder failed. */
    private final Set<TopicPartition> swapping = new HashSet<>();
    /** True while the start looks for logs. One that was moved by hand may not have been found yet. */
    private boolean isSearching;
    /** True if the last look has found the folder of the metadata log. */
    private boolean hasMetadataLog;
    /** The reports of failed data folders that wait until the search and all swaps have ended. */
    private final List<Runnable> failureReports = new ArrayList<>();
    /** Tells the controller in which data folders replicas lie. */
    private volatile Consumer<List<Assignment>> folderReports = replicas -> {};

    /** @param deleting the names of the partitions that are being deleted; the caller keeps it up to date */
    FolderStatus(
            LogDirs dirs,
            ClusterViews views,
            Partitions partitions,
            Ledgers ledgers,
            OfflineDirs offlineDirs,
            Set<TopicPartition> deleting) {
        this.dirs = dirs;
        this.views = views;
        this.partitions = partitions;
        this.ledgers = ledgers;
        this.offlineDirs = offlineDirs;
        this.replicaDirs = new ReplicaDirs(dirs);
        this.deleting = deleting;
        this.applied = views.current();
        checkMetadataLog();
    }

    void cancelMovesWith(Predicate<TopicPartition> cancelMove) {
        this.cancelMove = cancelMove;
    }

    /** Notes the view that is applied next. When a data folder fails, its replicas are looked up there. */
    void follow(ClusterView view) {
        applied = view;
    }

    void searchBegins() {
        isSearching = true;
    }

    void searchEnded() {
        isSearching = false;
        reportFailures();
    }

    /** Tells the partition's shard that its log cannot be opened. */
    void openingFailed(TopicPartition name) {
        ShardWiring wiring = partitions.wiringOf(name);
        wiring.shard().sendEvenIfFull(turn -> wiring.lifecycle().openingFailed(name));
    }

    /** As the other method, for a reason that the state of the log directories does not show. */
    void openingFailed(TopicPartition name, OpeningFailure failure) {
        ShardWiring wiring = partitions.wiringOf(name);
        wiring.shard().sendEvenIfFull(turn -> {
            wiring.lifecycle().openingFailed(name);
            wiring.failures().notOpened(name, failure);
        });
    }

    /** Takes a data folder offline after a failure, unless the failure concerns a single file only. */
    void failed(StorageFailure failure) {
        if (failure.concernsLogDir()) {
            takeOffline(failure);
        } else {
            LOG.error("Skipped an operation that failed: {}", failure.getMessage());
        }
    }

    /** Takes the data folders offline that were removed or unmounted, and repeats the reports that a shortage has prevented. */
    void checkPresence() {
        for (ReplicaId replica : replicaDirs.takeUnread()) {
            reportFolder(replica.topicId(), replica.partition());
        }
        for (LogDir dir : dirs.online()) {
            dir.absence().ifPresent(this::takeOffline);
        }
        if (!dirs.online().isEmpty() && !dirs.online().contains(dirs.metadataDir())) {
            dirs.metadataDir().absence().ifPresent(offlineDirs::metadataDirGone);
        }
        checkMetadataLog();
    }

    private void checkMetadataLog() {
        Path dir = dirs.metadataDir().path();
        Path log = dir.resolve(TopicNames.METADATA_LOG + "-0");
        try {
            boolean exists = dirs.disk().exists(log);
            if (hasMetadataLog && !exists && dirs.metadataDir().absence().isEmpty()) {
                offlineDirs.metadataDirGone(
                        new StorageFailure(dir, "using it", new NoSuchFileException(log.toString())));
            }
            hasMetadataLog = exists;
        } catch (IOException unknown) {
            LOG.debug("Could not check that {} is still there", log, unknown);
        }
    }

    /** Takes a data folder offline, whatever the reason. Does nothing if it is offline already. */
    void takeOffline(StorageFailure failure) {
        for (LogDir dir : dirs.online()) {
            if (dir.path().equals(failure.logDir())) {
                LOG.error("Took the log directory {} offline until the next start: {}", dir, failure.getMessage());
                LOG.debug("Stack trace of the failure of {}", dir, failure);
                List<TopicPartition> lost = dirs.takeOffline(dir.path());
                takeOffline(dir.path());
                lost.forEach(this::openingFailed);
                // A log that is being deleted may have the same name as a new replica.
                lost.removeIf(deleting::contains);
                lost.stream().filter(cancelMove.negate()).forEach(swapping::add);
                lost.removeIf(swapping::contains);
                List<Assignment> inDir = replicaDirs.lost(applied, dir, lost);
                failureReports.add(() -> {
                    List<Assignment> places = replicaDirs.misplaced(applied, deleting);
                    places.addAll(inDir);
                    offlineDirs.failed(dir, places);
                });
                reportFailures();
                ledgers.folderFailed(dir);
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
        if (!dirs.online().contains(dir) && !deleting.contains(name)) {
            takeOffline(dir.path());
            offlineDirs.failed(dir, List.of(new Assignment(dir.id(), topicId, name.partition())));
        }
    }

    private void takeOffline(Path path) {
        partitions.shards().forEach(shard -> {
            ShardWiring wiring = partitions.wiringOf(shard);
            shard.sendEvenIfFull(turn -> wiring.lifecycle().takeOffline(path, turn));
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
        folderReports.accept(replicaDirs.misplaced(applied, deleting));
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

    /** Safe from any thread. */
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
