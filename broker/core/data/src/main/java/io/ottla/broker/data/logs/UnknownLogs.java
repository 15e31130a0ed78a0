package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.storage.Moment;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles logs that a start finds although the cluster's metadata does not assign them to this broker. Deletes the logs
 * of deleted topics, and renames all others.
 */
final class UnknownLogs {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownLogs.class);

    private final LogDirs dirs;
    private final KeeperThread keeper;
    private final Consumer<PendingDeletions.Deletion> deleteLater;
    private final Consumer<StorageFailure> failed;

    UnknownLogs(
            LogDirs dirs,
            KeeperThread keeper,
            Consumer<PendingDeletions.Deletion> deleteLater,
            Consumer<StorageFailure> failed) {
        this.dirs = dirs;
        this.keeper = keeper;
        this.deleteLater = deleteLater;
        this.failed = failed;
    }

    void remove(List<FoundPartition> unknown, Set<Uuid> deletedTopics, LogBin bin, ClusterView view) {
        Set<FoundPartition> binned = bin.labelFound(unknown, deletedTopics);
        List<FoundPartition> strays = new ArrayList<>();
        for (FoundPartition found : unknown) {
            if (binned.contains(found)
                    || found.topicId().filter(deletedTopics::contains).isPresent()) {
                discard(found, view);
            } else {
                strays.add(found);
            }
        }
        setAside(strays);
    }

    private void discard(FoundPartition found, ClusterView view) {
        LOG.info("Deleting {} in {}: its topic was deleted", found.partition(), found.dir());
        long delayMs = view.settingsOf(found.partition().topic()).log().fileDeleteDelayMs();
        try {
            dirs.discard(found, dirs.newId(), Moment.later(keeper.nowMs(), delayMs))
                    .ifPresent(deleteLater);
        } catch (StorageFailure failure) {
            failed.accept(failure);
        }
    }

    /**
     * Renames the logs of unknown partitions. Only the operator may delete them, because the metadata could be wrong,
     * for example if the metadata log has lost its end.
     */
    private void setAside(List<FoundPartition> strays) {
        List<Path> folders = new ArrayList<>();
        for (FoundPartition stray : strays) {
            try {
                folders.add(dirs.setAside(stray, dirs.newId()));
            } catch (StorageFailure failure) {
                failed.accept(failure);
            }
        }
        if (!folders.isEmpty()) {
            LOG.warn(
                    "Found {} logs of partitions that this broker does not have in the cluster's metadata. They are"
                            + " kept in directories whose names end in -stray, the first of them {}. If their topics"
                            + " were deleted, or the partitions moved to other brokers, delete these directories by"
                            + " 'ottla repair discard'. To get the records of a lost topic with one replica back,"
                            + " create it again on this broker with its former settings, stop the broker, and give its"
                            + " directories to 'ottla repair adopt'",
                    folders.size(),
                    folders.getFirst());
        }
    }
}
