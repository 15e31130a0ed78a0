package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FolderLedger;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.wire.io.Uuid;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides at a start how far the logs with other replicas can be trusted, and whether the broker may register as
 * cleanly stopped. Owned by the {@link KeeperThread}.
 *
 * <p>A start hides the traces of a loss: it corrects checkpoints, and creates missing logs. So {@link #store} comes
 * before both.
 */
final class StartupTrust {
    private static final Logger LOG = LoggerFactory.getLogger(StartupTrust.class);

    private final LogDirs dirs;
    private final Ledgers ledgers;
    private final Map<LogDir, Folder> folders = new HashMap<>();

    /** The logs that have lost records at their end, or are gone. */
    private final SortedSet<TopicPartition> shortened = new TreeSet<>();

    private record Folder(LastRun lastRun, Map<FolderLedger.Key, LogCondition> logs) {}

    StartupTrust(LogDirs dirs, Ledgers ledgers) {
        this.dirs = dirs;
        this.ledgers = ledgers;
    }

    /** Begins the ledgers, and marks the logs that the start has not found. Called before any log is recovered. */
    void begin(ClusterView view) {
        if (!ledgers.areKept()) {
            return;
        }
        ledgers.begin(view);
        dirs.sealLogStarts();
        // While a folder is offline, it may have the missing logs. They are not created, and no stop counts as clean.
        if (dirs.offline().isEmpty()) {
            markMissing(view);
        }
    }

    private void markMissing(ClusterView view) {
        for (TopicImage topic : view.image().topics().all()) {
            topic.partitions().forEach((id, partition) -> {
                TopicPartition name = new TopicPartition(topic.name(), id);
                if (view.hosts(partition)
                        && ledgers.cover(partition)
                        && dirs.dirOf(name).isEmpty()) {
                    ledgers.note(new FolderLedger.Key(topic.id(), id), LogCondition.NEW);
                    // A replica that was assigned while the broker was down never had a log, and cannot be elected.
                    if (partition.isr().contains(view.nodeId())
                            || partition.elr().contains(view.nodeId())) {
                        shortened.add(name);
                    }
                }
            });
        }
    }

    /** Marks a log by the state of its folder, and returns the facts for its recovery. */
    Optional<ExpectedLog> expect(FoundPartition log, Uuid topicId, ClusterView view) {
        PartitionRegistration partition =
                view.image().topics().partition(topicId, log.partition().partition());
        if (!ledgers.cover(partition)) {
            return Optional.empty();
        }
        Folder folder = folders.computeIfAbsent(log.dir(), dir -> read(dir, view));
        FolderLedger.Key key = new FolderLedger.Key(topicId, log.partition().partition());
        LogCondition condition = folder.logs()
                .getOrDefault(key, LogCondition.SOUND)
                .atMost(folder.lastRun().trust());
        if (mayBeFormer(log, partition.directoryOf(view.nodeId()), folder.lastRun())) {
            condition = condition.atMost(LogTrust.SHORT);
        }
        ledgers.note(key, condition);
        Set<ExpectedLog.Kept> kept =
                folder.lastRun().keptOf(log, view.image().nodes().broker(view.nodeId()));
        return Optional.of(new ExpectedLog(condition, log.highWatermark(), partition.leaderEpoch(), kept));
    }

    /** Like {@link #expect}, for a log that a running broker adopts. It counts as new until it is in sync. */
    Optional<ExpectedLog> expectAdopted(FoundPartition log, Uuid topicId, ClusterView view) {
        PartitionRegistration partition =
                view.image().topics().partition(topicId, log.partition().partition());
        return ledgers.cover(partition)
                ? Optional.of(new ExpectedLog(LogCondition.NEW, log.highWatermark(), partition.leaderEpoch(), Set.of()))
                : Optional.empty();
    }

    /**
     * True if the replica may have left this log behind in a failed folder, and come back with a new log that is lost
     * now. After a clean stop, it is the operator who has moved the log.
     */
    private static boolean mayBeFormer(FoundPartition log, Uuid assignedDir, LastRun lastRun) {
        return !DirectoryIds.isReserved(assignedDir)
                && !assignedDir.equals(log.dir().id())
                && !lastRun.allowsCleanStop();
    }

    private Folder read(LogDir dir, ClusterView view) {
        Optional<FolderLedger> ledger = FolderLedger.read(dirs.disk(), dir);
        BrokerRegistration registered = view.image().nodes().broker(view.nodeId());
        LastRun lastRun = LastRun.in(dirs.disk(), dir, ledger, registered);
        if (!lastRun.allowsCleanStop()) {
            ledgers.doubtCleanStop();
        }
        if (lastRun.trust() != LogTrust.SURE) {
            report(dir, lastRun);
        }
        // Another broker may have replaced the logs that the ledger describes.
        return new Folder(
                lastRun,
                ledger.isEmpty() || lastRun == LastRun.FOREIGN
                        ? Map.of()
                        : ledger.get().logs());
    }

    private static void report(LogDir dir, LastRun lastRun) {
        String line = "The log directory " + dir + " " + lastRun.description() + ". Its replicas count as "
                + lastRun.trust().name().toLowerCase(Locale.ROOT) + " until they are in sync again";
        if (lastRun == LastRun.OUTDATED) {
            LOG.warn(line);
        } else {
            LOG.info(line);
        }
    }

    /** Notes the findings of a log's recovery. */
    void recovered(RecoveredLog log, Uuid topicId, ExpectedLog expected) {
        TopicPartition name = log.partition();
        LogCondition found = log.health().condition();
        ledgers.note(new FolderLedger.Key(topicId, name.partition()), found);
        if (found.trust() != expected.condition().trust()) {
            shortened.add(name);
        }
    }

    /** Called for a log that could not be recovered. Its replica must not be elected for its clean stop. */
    void notOpened() {
        ledgers.doubtCleanStop();
    }

    /** Reports and stores the findings so far. */
    void store() {
        if (!shortened.isEmpty()) {
            LOG.warn(
                    "The logs of {} partitions, such as {}, are missing or have lost their end. The broker registers as after a crash, and copies the records from other replicas",
                    shortened.size(),
                    shortened.getFirst());
            ledgers.noteShortened(shortened.size());
            shortened.clear();
        }
        folders.clear();
        ledgers.writeAll();
    }
}
