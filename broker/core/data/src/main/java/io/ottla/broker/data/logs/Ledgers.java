package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.CacheWitness;
import io.ottla.storage.dirs.FolderLedger;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link FolderLedger} of each data folder up to date. Does nothing on a node that no other can join. Owned
 * by the {@link KeeperThread}; methods for other threads say so.
 *
 * <p>A ledger lists only the logs that are not sound, so a healthy broker writes it at its start and at its stop. A
 * broker that cannot write it goes on. If it never succeeds, the next start finds the ledger outdated.
 */
public final class Ledgers {
    private static final Logger LOG = LoggerFactory.getLogger(Ledgers.class);

    /** New marks that nothing waits for are collected this long. Also the pause after a failed write. */
    private static final long DELAY_MS = 500;

    private final LogDirs dirs;
    private final KeeperThread keeper;
    private final Consumer<StorageFailure> failed;
    private final Map<FolderLedger.Key, LogCondition> unsound = new LinkedHashMap<>();
    private final Set<LogDir> outdated = new HashSet<>();
    private final Set<LogDir> unwritable = new HashSet<>();
    private final Set<LogDir> witnessed = new HashSet<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private final Set<Long> dueDelaysMs = new HashSet<>();

    private Uuid previousRun = Uuid.ZERO;
    private Uuid run = Uuid.ZERO;
    private boolean isClosed;

    // Other threads read these.
    private volatile boolean areKept;
    private volatile boolean doubtsCleanStop;
    private volatile long unsureLogs;
    private volatile long shortLogs;

    /** Null unless ledgers are kept. */
    private Counter shortenedLogs;

    private record Waiting(TopicPartition partition, Runnable stored) {}

    Ledgers(LogDirs dirs, KeeperThread keeper, Consumer<StorageFailure> failed) {
        this.dirs = dirs;
        this.keeper = keeper;
        this.failed = failed;
    }

    /** Turns the ledgers on. Called on any thread, before the partitions are started. */
    public void keep(Metrics metrics) {
        metrics.gauge(MetricName.of("logs_unsure"), () -> unsureLogs);
        metrics.gauge(MetricName.of("logs_short"), () -> shortLogs);
        shortenedLogs = metrics.counter(MetricName.of("logs_shortened_total"));
        areKept = true;
    }

    /**
     * True if records may be missing in spite of a clean stop. The broker must then register as after a crash. Called
     * on any thread, after the logs are open.
     */
    public boolean doubtsCleanStop() {
        return doubtsCleanStop;
    }

    /** Any thread may ask. */
    boolean areKept() {
        return areKept;
    }

    /** True if the condition of this partition's log is kept. Any thread may ask. */
    boolean cover(PartitionRegistration partition) {
        return areKept && partition != null && partition.replicas().size() > 1;
    }

    void doubtCleanStop() {
        doubtsCleanStop = true;
    }

    void noteShortened(int logs) {
        shortenedLogs.add(logs);
        doubtCleanStop();
    }

    /** Begins the ledgers of this run, with the first view. */
    void begin(ClusterView view) {
        BrokerRegistration registered = view.image().nodes().broker(view.nodeId());
        previousRun = registered == null ? Uuid.ZERO : registered.incarnationId();
        run = view.incarnationId();
        outdated.addAll(dirs.online());
    }

    /** Notes the condition of a log, and stores it soon. */
    void note(FolderLedger.Key log, LogCondition condition) {
        LogCondition before = unsound.getOrDefault(log, LogCondition.SOUND);
        if (condition.equals(before)) {
            return;
        }
        if (condition.isSound()) {
            unsound.remove(log);
        } else {
            unsound.put(log, condition);
        }
        outdated.addAll(dirs.online());
        writeAfter(condition.damage().equals(before.damage()) ? DELAY_MS : 0);
    }

    /** Marks a new log, before its shard gets it. If the partition is new as well, the replica is in sync at once. */
    void created(RecoveredLog log, PartitionRegistration partition) {
        if (cover(partition)) {
            log.health().mark(LogTrust.SHORT);
        }
    }

    LogCondition conditionOf(Uuid topicId, int partition) {
        return unsound.getOrDefault(new FolderLedger.Key(topicId, partition), LogCondition.SOUND);
    }

    /** Forgets a log that was deleted. */
    void forget(Uuid topicId, int partition) {
        if (areKept) {
            note(new FolderLedger.Key(topicId, partition), LogCondition.SOUND);
        }
    }

    /** Calls {@code stored} when the partition's folder has all notes so far. Other folders may be full for long. */
    void whenStored(TopicPartition partition, Runnable stored) {
        if (outdated.isEmpty()) {
            stored.run();
            return;
        }
        waiting.add(new Waiting(partition, stored));
        writeAfter(0);
    }

    /** Even without a delay, the write comes after the tasks that are queued already, so that they share it. */
    private void writeAfter(long delayMs) {
        if (dueDelaysMs.add(delayMs)) {
            keeper.later(delayMs, () -> {
                dueDelaysMs.remove(delayMs);
                writeAll();
            });
        }
    }

    /** Writes the ledgers that are out of date. */
    void writeAll() {
        if (isClosed || !areKept) {
            return;
        }
        unsureLogs = count(LogTrust.UNSURE);
        shortLogs = count(LogTrust.SHORT);
        for (LogDir dir : dirs.online()) {
            if (outdated.contains(dir) && !write(dir, false)) {
                writeAfter(DELAY_MS);
            }
        }
        List<Waiting> all = List.copyOf(waiting);
        waiting.clear();
        for (Waiting one : all) {
            if (dirs.dirOf(one.partition()).filter(outdated::contains).isPresent()) {
                waiting.add(one);
            } else {
                one.stored().run();
            }
        }
    }

    private long count(LogTrust trust) {
        return unsound.values().stream().filter(log -> log.trust() == trust).count();
    }

    private boolean write(LogDir dir, boolean closes) {
        try {
            new FolderLedger(previousRun, run, closes, unsound).write(dirs.disk(), dir);
        } catch (StorageFailure failure) {
            if (failure.concernsLogDir()) {
                failed.accept(failure);
            } else if (unwritable.add(dir)) {
                LOG.warn(
                        "Could not store how far the logs can be trusted; trying again later: {}",
                        failure.getMessage());
            }
            return false;
        }
        outdated.remove(dir);
        unwritable.remove(dir);
        if (witnessed.add(dir)) {
            CacheWitness.write(dirs.disk(), dir);
        }
        return true;
    }

    /** Called when the disk of a folder has failed. */
    void folderFailed(LogDir dir) {
        dir.noteFailed();
        if (areKept) {
            CacheWitness.withdraw(dirs.disk(), dir);
        }
    }

    /**
     * Writes the ledgers at a clean stop, after the checkpoints.
     *
     * @param unclean the folders with logs that were not closed
     * @return the folders that must not be marked as cleanly stopped
     */
    Set<LogDir> writeLast(Set<LogDir> unclean) {
        Set<LogDir> unmarked = new HashSet<>(unclean);
        for (LogDir dir : dirs.online()) {
            if (areKept && !write(dir, !unclean.contains(dir))) {
                unmarked.add(dir);
            }
        }
        return unmarked;
    }

    /** Ends all writing, before the folders are unlocked. */
    void close() {
        isClosed = true;
    }
}
