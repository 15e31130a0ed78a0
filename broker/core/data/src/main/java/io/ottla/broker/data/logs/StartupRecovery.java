package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Installation;
import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.data.partition.OpeningFailure;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.state.RecoveredLog;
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
 * <p>A broker may {@linkplain #serveEarly serve} before all logs are open. A request then waits in the shard's table for
 * its log, which {@linkplain #hurry overtakes} the others. The keeper's thread stays here until the last log is open. So
 * no deletion, move or checkpoint meets a log that is still to be opened.
 *
 * <p>Owned by the {@link KeeperThread}; methods that run on recovery threads say so.
 */
final class StartupRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(StartupRecovery.class);
    private static final long PAUSE_MS = 1_000;

    /** The highest number of logs that a recovery thread takes at once. Each shard gets its part in one message. */
    private static final int RECOVERED_AT_ONCE_MAX = 64;

    /** The number of parts into which the work is split at least, so that all recovery threads have some. */
    private static final int RECOVERY_TASKS = 256;

    /** Fewer logs open so quickly that clients may as well wait for all. */
    static final int SERVED_EARLY_FROM = 1_000;

    private final LogDirs dirs;
    private final ClusterViews views;
    private final Partitions partitions;
    private final KeeperThread keeper;
    private final Executor recoverers;
    private final Owner owner;
    private final StartupTrust trust;
    private final UnrecoveredLogs unrecovered = new UnrecoveredLogs();
    private Optional<Runnable> letClientsIn = Optional.empty();

    /** Empty unless recoveries of the start are running. */
    private volatile Optional<RecoveryQueue> running = Optional.empty();

    /** The work that {@link LogFolderOwner} does for this class. Called on the keeper's thread. */
    interface Owner {
        /** Handles a failure of the disk. */
        void failed(StorageFailure failure);

        /** True if a partition is being deleted, so that its log is not needed. */
        boolean isDeleting(TopicPartition name);

        /** Tells the partition's shard that its log cannot be opened. */
        void openingFailed(TopicPartition name, OpeningFailure failure);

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
    private record Recovered(Known known, RecoveredLog log) {
        /** True if the checkpoints and the ledger are right. False, for example, if the log lost its end. */
        boolean matchesCheckpoints() {
            return log.checkpoint().equals(known.found().checkpoint())
                    && (known.expected().isEmpty()
                            || known.expected()
                                    .get()
                                    .condition()
                                    .equals(log.health().condition()));
        }
    }

    private record Unopened(Known known, OpeningFailure failure) {}

    private record Outcome(List<Recovered> recovered, List<Unopened> unopened) {}

    /**
     * Lets a broker with very many logs serve while it opens them. Not for a broker of a cluster, whose registration
     * depends on the findings in all logs.
     *
     * @param action is run by {@link #recoverAll} once the logs of the coordinators are open, unless there are few logs
     */
    void serveEarly(Runnable action) {
        letClientsIn = Optional.of(action);
    }

    /** Opens this log next, if it waits for its recovery. Called from any thread. */
    void hurry(TopicPartition name) {
        running.ifPresent(queue -> queue.hurry(name));
    }

    /** Recovers all of {@code found}, whose topics must exist, and returns when that is done. Call this once. */
    void recoverAll(List<FoundPartition> found, ClusterView view) {
        boolean servesEarly = letClientsIn.isPresent() && found.size() >= SERVED_EARLY_FROM;
        Map<TopicPartition, Known> first = new LinkedHashMap<>();
        Map<TopicPartition, Known> later = new LinkedHashMap<>();
        trust.begin(view);
        for (FoundPartition log : found) {
            Uuid topicId = topicIdOf(log, view);
            boolean mayWait =
                    servesEarly && !InternalTopics.contains(log.partition().topic());
            (mayWait ? later : first).put(log.partition(), new Known(log, topicId, trust.expect(log, topicId, view)));
        }
        recoverAndInstall(first, view, () -> {});
        if (servesEarly) {
            LOG.info("Opening {} logs in the background, and each at its first use", later.size());
            recoverAndInstall(later, view, letClientsIn.get());
            LOG.info("Opened the logs in the background");
        }
        // The failures of recoveries are queued before this.
        keeper.execute(() -> dirs.online().stream()
                .filter(dir -> !unrecovered.dirs().contains(dir))
                .forEach(LogDir::noteRecovered));
    }

    /** @param whenQueued is run as soon as the logs can be {@linkplain #hurry hurried} */
    private void recoverAndInstall(Map<TopicPartition, Known> logs, ClusterView view, Runnable whenQueued) {
        RecoveryQueue queue = new RecoveryQueue(logs.keySet());
        running = Optional.of(queue);
        whenQueued.run();
        List<CompletableFuture<Outcome>> recoveries = new ArrayList<>();
        for (int i = 0; i < Math.min(logs.size(), RECOVERY_TASKS); i++) {
            recoveries.add(CompletableFuture.supplyAsync(() -> recoverFrom(queue, logs, view), recoverers));
        }
        // The keeper's thread waits for other threads only at the start, since its next tasks need the recovered logs.
        CompletableFuture.allOf(recoveries.toArray(CompletableFuture[]::new)).join();
        running = Optional.empty();
        recoveries.forEach(done -> done.join().unopened().forEach(this::notOpened));
        install(recoveries.stream()
                .flatMap(done -> done.join().recovered().stream())
                .toList());
    }

    /**
     * Recovers logs until the queue is empty, and hands those with right checkpoints to their shards. Returns the others
     * for the keeper's thread: logs with wrong checkpoints, and logs that could not be opened. Runs on a recovery thread.
     */
    private Outcome recoverFrom(RecoveryQueue queue, Map<TopicPartition, Known> logs, ClusterView view) {
        int atOnce = Math.clamp(logs.size() / RECOVERY_TASKS, 1, RECOVERED_AT_ONCE_MAX);
        Outcome forKeeper = new Outcome(new ArrayList<>(), new ArrayList<>());
        for (List<TopicPartition> some = queue.take(atOnce); !some.isEmpty(); some = queue.take(atOnce)) {
            Outcome outcome = recover(some.stream().map(logs::get).toList(), view);
            Map<Boolean, List<Recovered>> byMatch =
                    outcome.recovered().stream().collect(Collectors.partitioningBy(Recovered::matchesCheckpoints));
            handToShards(byMatch.get(true));
            forKeeper.recovered().addAll(byMatch.get(false));
            forKeeper.unopened().addAll(outcome.unopened());
        }
        return forKeeper;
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
            Known known = recovered.known();
            RecoveredLog log = recovered.log();
            recoveryPoints.put(log.partition(), log.checkpoint().recoveryPoint());
            starts.put(log.partition(), log.checkpoint().logStartOffset());
            highWatermarks.put(log.partition(), Math.min(known.found().highWatermark(), log.logEndOffset()));
            changed.add(known.found().dir());
            known.expected().ifPresent(expected -> trust.recovered(log, known.topicId(), expected));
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
        // A log's data folder may have failed meanwhile.
        handToShards(logs.stream()
                .filter(recovered -> dirs.dirOf(recovered.log().partition()).isPresent())
                .toList());
    }

    /**
     * Sends logs to their shards, from any thread. A shard looks up the leaders when it gets the logs, since it ignores
     * changes of leaders until then.
     */
    private void handToShards(List<Recovered> logs) {
        Map<Shard, List<Installation.Item>> byShard = new LinkedHashMap<>();
        for (Recovered recovered : logs) {
            Known known = recovered.known();
            byShard.computeIfAbsent(partitions.ownerOf(recovered.log().partition()), _ -> new ArrayList<>())
                    .add(new Installation.Item(
                            recovered.log(), known.topicId(), known.found().highWatermark()));
        }
        byShard.forEach((shard, own) ->
                shard.sendEvenIfFull(new Installation(partitions.wiringOf(shard).lifecycle(), views, own)));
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
                unopened.add(new Unopened(known, OpeningFailure.lasting(TopicSettings.WHY_TIERED_IS_OFFLINE)));
                continue;
            }
            try {
                recovered.add(new Recovered(known, recover(known, view)));
            } catch (Shortage shortage) {
                LOG.error("Could not recover {}; trying again in {} ms: {}", name, PAUSE_MS, shortage.getMessage());
                unopened.add(new Unopened(known, OpeningFailure.passing(shortage.getMessage())));
            } catch (StorageFailure failure) {
                if (failure.concernsLogDir()) {
                    keeper.execute(() -> owner.failed(failure));
                } else {
                    LOG.error("Could not open {}: {}", name, failure.getMessage());
                    unopened.add(new Unopened(known, OpeningFailure.lasting(failure.getMessage())));
                }
            } catch (CorruptLogException damaged) {
                LOG.error("Could not open {}: {}", name, damaged.getMessage());
                unopened.add(new Unopened(known, OpeningFailure.lasting(damaged.getMessage())));
            } catch (RuntimeException broken) {
                LOG.error("Could not open {}", name, broken);
                unopened.add(new Unopened(known, OpeningFailure.lasting(broken.toString())));
            }
        }
        return new Outcome(recovered, unopened);
    }

    /** Recovers one log. Runs on a recovery thread. */
    private RecoveredLog recover(Known known, ClusterView view) {
        FoundPartition found = known.found();
        if (!found.topicId().equals(Optional.of(known.topicId()))) {
            dirs.writeTopicId(found, known.topicId());
        }
        TopicSettings settings = view.settingsOf(found.partition().topic());
        return found.recover(dirs.disk(), settings.log(), view.producers(), known.expected(), keeper.nowMs());
    }

    private void notOpened(Unopened log) {
        unrecovered.add(log.known().found());
        owner.openingFailed(log.known().found().partition(), log.failure());
        log.known().expected().ifPresent(expected -> trust.notOpened());
        if (log.failure().isRetried()) {
            keeper.later(PAUSE_MS, () -> recoverAgain(log.known()));
        } else {
            owner.reportFailed(
                    log.known().topicId(), log.known().found().partition().partition());
        }
    }

    /** Recovers a log that a running broker has adopted, on another thread, and then hands it to its shard. */
    void recoverAdopted(FoundPartition log, Uuid topicId, ClusterView view) {
        unrecovered.add(log);
        recoverAgain(new Known(log, topicId, trust.expectAdopted(log, topicId, view)));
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
