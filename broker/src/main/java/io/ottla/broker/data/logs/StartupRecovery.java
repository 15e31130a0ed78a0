package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Installation;
import io.ottla.broker.data.partition.OpenedLog;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.log.ExpectedLog;
import io.ottla.storage.log.RecoveredLog;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the logs in the data folders when the broker starts, many at a time. Hands each log to the shard that owns
 * its partition. Recovery of a log has one of these results:
 *
 * <pre>
 *   recovered      its shard gets it; if the log lost records, the ledger and the checkpoints are corrected first
 *   shortage       the disk is full, or no more files can be opened: the partition is offline, and recovery is tried
 *                  again until it succeeds, the topic is deleted, or the broker stops
 *   damaged        the partition is offline, and its folder stays as it is
 *   not permitted  a file belongs to another user: the partition is offline, and its folder stays as it is
 *   tiered         this broker has no tiered storage: the partition is offline, and its folder stays as it is
 *   disk failed    the whole data folder goes offline
 * </pre>
 *
 * <p>Owned by the {@link KeeperThread}; methods that run on recovery threads say so.
 */
final class StartupRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(StartupRecovery.class);
    private static final long PAUSE_MS = 1_000;

    /** The highest number of logs in one recovery task. Their shard gets them in one message. */
    private static final int RECOVERED_AT_ONCE_MAX = 64;

    /** The number of recovery tasks to aim for. A broker with fewer logs recovers each log in its own task. */
    private static final int RECOVERY_TASKS = 256;

    private final LogDirs dirs;
    private final ClusterViews views;
    private final Partitions partitions;
    private final KeeperThread keeper;
    private final Executor recoverers;
    private final Owner owner;
    private final StartupTrust trust;
    private final UnrecoveredLogs unrecovered = new UnrecoveredLogs();

    /** The work that {@link LogFolderOwner} does for this class. Called on the keeper's thread. */
    interface Owner {
        /** Handles a failure of the disk. */
        void failed(StorageFailure failure);

        /** True if a partition is being deleted, so that its log is not needed. */
        boolean isDeleting(TopicPartition name);

        /** Tells the partition's shard that its log cannot be opened. */
        void openingFailed(TopicPartition name);

        /** Tells the controller that a log stays offline until the next start. */
        void reportFailed(Uuid topicId, int partition);

        CheckpointWriter checkpoints();
    }

    StartupRecovery(
            LogDirs dirs,
            ClusterViews views,
            Partitions partitions,
            DiskThreads threads,
            Ledgers ledgers,
            Owner owner) {
        this.dirs = dirs;
        this.views = views;
        this.partitions = partitions;
        this.keeper = threads.keeper();
        this.recoverers = threads.recoverers();
        this.owner = owner;
        this.trust = new StartupTrust(dirs, ledgers);
    }

    /** A log that was found, with the id of its topic. */
    private record Known(FoundPartition found, Uuid topicId, Optional<ExpectedLog> expected) {}

    /** A log that was recovered. */
    private record Recovered(Known known, OpenedLog opened) {
        /** True if the checkpoints and the ledger are right. False, for example, if the log lost its end. */
        boolean matchesCheckpoints() {
            return opened.log().checkpoint().equals(known.found().checkpoint())
                    && (known.expected().isEmpty()
                            || known.expected()
                                    .get()
                                    .condition()
                                    .equals(opened.log().health().condition()));
        }
    }

    /** @param again whether to try again, for example after a full disk */
    private record Unopened(Known known, boolean again) {}

    private record Outcome(List<Recovered> recovered, List<Unopened> unopened) {}

    /** Recovers all of {@code found}, whose topics must exist, and returns when that is done. Call this once. */
    void recoverAll(List<FoundPartition> found, ClusterView view) {
        int atOnce = Math.clamp(found.size() / RECOVERY_TASKS, 1, RECOVERED_AT_ONCE_MAX);
        Map<PartitionTable, List<Known>> known = new LinkedHashMap<>();
        trust.begin(view);
        for (FoundPartition log : found) {
            Uuid topicId = topicIdOf(log, view);
            known.computeIfAbsent(partitions.tableOf(log.partition()), table -> new ArrayList<>())
                    .add(new Known(log, topicId, trust.expect(log, topicId, view)));
        }
        List<CompletableFuture<Outcome>> recoveries = new ArrayList<>();
        known.forEach((table, logs) -> {
            for (int i = 0; i < logs.size(); i += atOnce) {
                List<Known> some = logs.subList(i, Math.min(i + atOnce, logs.size()));
                recoveries.add(CompletableFuture.supplyAsync(() -> recoverFor(table, some, view), recoverers));
            }
        });
        // The keeper's thread waits for other threads only at the start, since its next tasks need the recovered logs.
        CompletableFuture.allOf(recoveries.toArray(CompletableFuture[]::new)).join();
        recoveries.forEach(done -> done.join().unopened().forEach(this::notOpened));
        install(recoveries.stream()
                .flatMap(done -> done.join().recovered().stream())
                .toList());
    }

    /**
     * Recovers logs, and hands those with right checkpoints to their shard. Returns the others for the keeper's thread:
     * logs with wrong checkpoints, and logs that could not be opened. Runs on a recovery thread.
     */
    private Outcome recoverFor(PartitionTable table, List<Known> some, ClusterView view) {
        Outcome outcome = recover(some, view);
        Map<Boolean, List<Recovered>> byMatch =
                outcome.recovered().stream().collect(Collectors.partitioningBy(Recovered::matchesCheckpoints));
        table.shard()
                .sendEvenIfFull(new Installation(
                        table, byMatch.get(true).stream().map(Recovered::opened).toList()));
        return new Outcome(byMatch.get(false), outcome.unopened());
    }

    /**
     * Corrects the checkpoints before the shards get these logs. A log that lost records may end before its old
     * recovery point. New records up to that point would count as flushed. After a crash, the next recovery would trust
     * them. Likewise, those up to the old high watermark would count as committed.
     */
    private void install(List<Recovered> logs) {
        Map<TopicPartition, Long> recoveryPoints = new HashMap<>();
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<TopicPartition, Long> highWatermarks = new HashMap<>();
        Set<LogDir> changed = new LinkedHashSet<>();
        for (Recovered recovered : logs) {
            RecoveredLog log = recovered.opened().log();
            recoveryPoints.put(log.partition(), log.checkpoint().recoveryPoint());
            starts.put(log.partition(), log.checkpoint().logStartOffset());
            highWatermarks.put(log.partition(), Math.min(recovered.opened().highWatermark(), log.logEndOffset()));
            changed.add(recovered.known().found().dir());
            recovered.known().expected().ifPresent(expected -> trust.recovered(recovered.opened(), expected));
        }
        trust.store();
        dirs.note(OffsetCheckpoint.RECOVERY_POINT, recoveryPoints);
        dirs.note(OffsetCheckpoint.LOG_START_OFFSET, starts);
        dirs.note(OffsetCheckpoint.HIGH_WATERMARK, highWatermarks);
        for (LogDir dir : changed) {
            owner.checkpoints().write(OffsetCheckpoint.RECOVERY_POINT, dir);
            owner.checkpoints().write(OffsetCheckpoint.LOG_START_OFFSET, dir);
            owner.checkpoints().write(OffsetCheckpoint.HIGH_WATERMARK, dir);
        }
        for (Recovered recovered : logs) {
            OpenedLog log = recovered.opened();
            TopicPartition name = log.log().partition();
            // The log's data folder may have failed meanwhile, and the cluster may have changed.
            if (dirs.dirOf(name).isPresent()) {
                PartitionTable table = partitions.tableOf(name);
                views.opened(log.log(), log.topicId(), log.highWatermark())
                        .ifPresent(now -> table.shard().sendEvenIfFull(new Installation(table, List.of(now))));
            }
        }
    }

    private static Uuid topicIdOf(FoundPartition found, ClusterView view) {
        return view.image().topics().topic(found.partition().topic()).id();
    }

    /** Recovers logs one after the other. Runs on a recovery thread. */
    private Outcome recover(List<Known> some, ClusterView view) {
        List<Recovered> recovered = new ArrayList<>(some.size());
        List<Unopened> unopened = new ArrayList<>();
        for (Known known : some) {
            TopicPartition name = known.found().partition();
            if (!view.canServe(view.settingsOf(name.topic()))) {
                LOG.error("Did not open {}: {}", name, TopicSettings.WHY_TIERED_IS_OFFLINE);
                unopened.add(new Unopened(known, false));
                continue;
            }
            try {
                recover(known, view).ifPresent(log -> recovered.add(new Recovered(known, log)));
            } catch (Shortage shortage) {
                LOG.error("Could not recover {}; trying again in {} ms: {}", name, PAUSE_MS, shortage.getMessage());
                unopened.add(new Unopened(known, true));
            } catch (StorageFailure failure) {
                if (failure.concernsLogDir()) {
                    keeper.execute(() -> owner.failed(failure));
                } else {
                    LOG.error("Could not open {}: {}", name, failure.getMessage());
                    unopened.add(new Unopened(known, false));
                }
            } catch (CorruptLogException damaged) {
                LOG.error("Could not open {}: {}", name, damaged.getMessage());
                unopened.add(new Unopened(known, false));
            } catch (RuntimeException broken) {
                LOG.error("Could not open {}", name, broken);
                unopened.add(new Unopened(known, false));
            }
        }
        return new Outcome(recovered, unopened);
    }

    /** Recovers one log; empty if its partition was deleted meanwhile. Runs on a recovery thread. */
    private Optional<OpenedLog> recover(Known known, ClusterView view) {
        FoundPartition found = known.found();
        if (!found.topicId().equals(Optional.of(known.topicId()))) {
            dirs.writeTopicId(found, known.topicId());
        }
        TopicSettings settings = view.settingsOf(found.partition().topic());
        RecoveredLog log =
                found.recover(dirs.disk(), settings.log(), view.producers(), known.expected(), keeper.nowMs());
        return views.opened(log, known.topicId(), found.highWatermark());
    }

    private void notOpened(Unopened log) {
        unrecovered.add(log.known().found());
        owner.openingFailed(log.known().found().partition());
        log.known().expected().ifPresent(expected -> trust.notOpened());
        if (log.again()) {
            keeper.later(PAUSE_MS, () -> recoverAgain(log.known()));
        } else {
            owner.reportFailed(
                    log.known().topicId(), log.known().found().partition().partition());
        }
    }

    private void recoverAgain(Known known) {
        if (unrecovered.begin(known.found())) {
            var unused = CompletableFuture.supplyAsync(() -> recover(List.of(known), views.current()), recoverers)
                    .whenCompleteAsync((outcome, broken) -> recoveredAgain(known, outcome, broken), keeper);
        }
    }

    private void recoveredAgain(Known known, Outcome outcome, Throwable broken) {
        TopicPartition name = known.found().partition();
        if (broken != null) {
            LOG.error("Could not open {}", name, broken);
        } else if (!unrecovered.isStopped() && !owner.isDeleting(name)) {
            outcome.unopened().forEach(this::notOpened);
            outcome.recovered().forEach(log -> unrecovered.remove(name));
            install(outcome.recovered());
        }
        unrecovered.end(name);
    }

    /** Runs {@code step} as soon as no recovery is working in the log's folder. */
    void whenIdle(TopicPartition name, Runnable step) {
        unrecovered.whenIdle(name, step);
    }

    /** Forgets a log that was deleted. */
    void forget(TopicPartition name) {
        unrecovered.remove(name);
    }

    /** Ends the retries of failed recoveries. */
    void stop() {
        unrecovered.stop();
    }

    /** The data folders with logs that could not be recovered so far. */
    Set<LogDir> unrecoveredDirs() {
        return unrecovered.dirs();
    }
}
