package io.ottla.broker.data.logs;

import io.ottla.broker.data.cleaner.CleanerSettings;
import io.ottla.broker.data.cleaner.LogCleaner;
import io.ottla.broker.data.follow.ReversalCuts;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionLifecycle;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.environment.SegmentBin;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Starts, maintains and stops the partitions of a {@link PartitionStore}.
 *
 * <p>{@link PartitionHost} starts this service on the controller's thread. After the last request, it stops the service
 * in several steps, on the thread that stops the broker.
 */
public final class PartitionService {
    private final PartitionStore store;
    private final KeeperThread keeper;
    private final DiskWork closers;
    private final HousekeepingIntervals intervals;
    private final LogCleaner cleaner;
    private final LogsImageListener imageListener;
    private final List<Housekeeping> housekeepings = new ArrayList<>();
    private final List<ShardMoves> shardMoves = new ArrayList<>();
    private final List<ReversalCuts> reversals = new ArrayList<>();
    private final ReversedFiles reversedFiles;
    private final SpaceHistory spaces = new SpaceHistory();

    /** Completes when the start has opened all logs, or has failed. */
    private final CompletableFuture<Void> startEnded = new CompletableFuture<>();

    public PartitionService(
            PartitionStore store, DiskThreads threads, HousekeepingIntervals intervals, CleanerSettings cleaner) {
        this.store = store;
        this.keeper = threads.keeper();
        this.closers = threads.closers();
        this.intervals = intervals;
        this.reversedFiles = new ReversedFiles(store.logs().dirs(), keeper);
        this.cleaner = new LogCleaner(
                cleaner, threads.cleaners(), keeper, store.partitions().shards().size());
        this.imageListener = new LogsImageListener(
                store.views(), store.partitions(), store.logs(), store.moves(), this::configure, keeper);
    }

    private void configure(ClusterView view) {
        store.logs().dirs().cordon(cordonedDirs());
        cleaner.configure(view.brokerConfigs());
        jobs().throttle(JobKind.MOVE, view.moveBytesPerSecond());
    }

    /** What a bin needs. It may use the log directories only on the keeper's thread. */
    public LogBin.Room roomForBin() {
        LogFolderOwner logs = store.logs();
        return new LogBin.Room(logs.dirs(), keeper, logs.urgent(), logs::run);
    }

    /** Keeps deleted records in a bin. Call this before the start. */
    public void useBin(LogBin ofLogs, SegmentBin ofSegments) {
        store.logs().useBin(ofLogs);
        for (Shard shard : partitions().shards()) {
            shard.sendEvenIfFull(
                    turn -> partitions().wiringOf(shard).environment().useBin(ofSegments));
        }
    }

    /** See {@link LogCleaner#holdTombstonesFor}. */
    public void holdTombstonesFor(long holdMs) {
        cleaner.holdTombstonesFor(holdMs);
    }

    /** The ids of the data folders that get no new replicas. Safe from any thread. */
    public List<Uuid> cordonedDirs() {
        return store.cordonedDirs();
    }

    /** True if file names that differ only in case are the same in a data folder. */
    public boolean ignoresCase() {
        return store.logs().dirs().ignoreCase();
    }

    /** The replicas without a log, because their topic's name differs from another's only in case. */
    public List<TopicPartition> nameClashes() {
        return store.logs().sharedFolders().blocked();
    }

    /** The partitions of which this broker holds records that a reversal has saved. Safe from any thread. */
    public List<TopicPartition> withReversedFiles() {
        return reversedFiles.partitions();
    }

    /** Registers the metrics of compaction. */
    public void register(Metrics metrics) {
        List<Path> dirs =
                store.logs().dirs().online().stream().map(LogDir::path).toList();
        cleaner.register(metrics, dirs, keeper::nowMs);
    }

    public Partitions partitions() {
        return store.partitions();
    }

    public ClusterViews views() {
        return store.views();
    }

    /**
     * Reports the replicas whose data folder is not the one in the cluster's metadata. The first report has all that
     * there are now. Later reports name a replica that has moved, or one whose log has failed, so that another replica
     * can lead. All reports are made on the {@link KeeperThread}.
     *
     * @return completes after the first report
     */
    public CompletionStage<Void> reportMisplaced(Consumer<List<Assignment>> reports) {
        CompletableFuture<Void> reported = new CompletableFuture<>();
        keeper.execute(() -> {
            store.logs().status().reportMisplaced(reports);
            reported.complete(null);
        });
        return reported;
    }

    public AsideReports asideReports() {
        return new AsideReports(store.logs().status(), store.logs().urgent());
    }

    /** Applies changes of the cluster's image. */
    public LogsImageListener imageListener() {
        return imageListener;
    }

    public LogDirReports reports() {
        return new LogDirReports(
                store.partitions(), store.views(), store.logs().dirs(), keeper, shardMoves, startEnded);
    }

    /** The background work on all data folders. Safe from any thread. */
    public DiskJobs jobs() {
        return partitions().jobs();
    }

    public SpaceHistory spaces() {
        return spaces;
    }

    public Ledgers ledgers() {
        return store.ledgers();
    }

    public LogStarts logStarts() {
        return new LogStarts(store.logs(), keeper);
    }

    /** Moves replicas between data folders. */
    public ReplicaMoves moves() {
        return store.moves();
    }

    /**
     * Lets a broker with very many logs serve while it opens them. Call this before the start, and only on a node that
     * no other can join.
     *
     * @param letClientsIn is run on the {@link KeeperThread} once the coordinators' logs are open. With few logs, it is
     *     never run
     */
    public void serveEarly(Runnable letClientsIn) {
        keeper.execute(() -> store.logs().recovery().serveEarly(letClientsIn));
    }

    /** True until the start has opened all logs. The {@link KeeperThread} does nothing else meanwhile. */
    public boolean isStarting() {
        return !startEnded.isDone();
    }

    /**
     * Starts with the first image. Completes when all logs are open. Clients' requests may come earlier, and then wait
     * for their log.
     *
     * @param beforeStop the topics that the broker knew when it last stopped
     */
    CompletableFuture<Void> start(ClusterImage image, TopicsImage beforeStop, Supplier<Set<Uuid>> deletedTopics) {
        Partitions partitions = store.partitions();
        LogFolderOwner logs = store.logs();
        for (Shard shard : partitions.shards()) {
            shardMoves.add(store.moves().on(shard));
        }
        for (Shard shard : partitions.shards()) {
            Housekeeping housekeeping = new Housekeeping(
                    partitions.wiringOf(shard),
                    intervals,
                    () -> store.views().current().producers(),
                    this::checkpoint,
                    deletion -> keeper.execute(() -> logs.run(deletion)),
                    new PresenceWatch(partitions.wiringOf(shard), logs.status(), keeper));
            housekeepings.add(housekeeping);
            var cuts = new ReversalCuts(
                    partitions.wiringOf(shard),
                    this::storeRecoveryPoint,
                    imageListener::lead,
                    (name, file) -> keeper.execute(() -> reversedFiles.note(name, file)));
            reversals.add(cuts);
            shard.send(turn -> {
                cuts.start(turn);
                housekeeping.start(turn);
                if (shard.index() == 0) {
                    spaces.keep(turn, logs.dirs(), keeper);
                }
            });
            if (ledgers().areKept()) {
                shard.sendEvenIfFull(
                        turn -> partitions.tableOf(shard).watch(new HealthWatcher(views(), ledgers(), keeper), turn));
            }
            cleaner.start(
                    partitions.wiringOf(shard),
                    shardMoves.get(shard.index())::isMoving,
                    this::storeBeforeCompaction,
                    housekeeping::checkpointCleaner);
        }
        CompletableFuture<Void> opened = imageListener.start(image, beforeStop, deletedTopics);
        keeper.execute(reversedFiles::findLeftovers);
        return opened.whenComplete((done, failure) -> startEnded.complete(null));
    }

    /** The file is written in the keeper's usual order. On a slow disk, one write then serves many notes. */
    private void checkpoint(OffsetCheckpoint checkpoint, Map<TopicPartition, Long> offsets, boolean complete) {
        CheckpointWriter checkpoints = store.logs().checkpoints();
        store.logs().urgent().execute(() -> checkpoints.note(checkpoint, offsets, false));
        if (complete) {
            keeper.execute(() -> checkpoints.note(checkpoint, Map.of(), true));
        }
    }

    /**
     * Ends the waits of all requests. Later requests do not wait either. So a stopping broker need not wait for their
     * deadlines. Completes when all shards have been told.
     */
    public CompletableFuture<Void> endWaits() {
        return onEachShard((wiring, housekeeping, turn, done) -> {
            wiring.lifecycle().endWaits(turn);
            done.run();
        });
    }

    /** Stops the shards from starting flushes, compactions and copies. Completes when all shards have been told. */
    CompletableFuture<Void> stopFlushing() {
        return onEachShard((wiring, housekeeping, turn, done) -> {
            housekeeping.stop();
            reversals.get(wiring.shard().index()).stop();
            cleaner.stop(wiring.shard());
            shardMoves.get(wiring.shard().index()).stop();
            wiring.lifecycle().stopFlushing(turn);
            done.run();
        });
    }

    /** Ends the retries of failed recoveries. Completes when the {@link KeeperThread} has been told. */
    CompletableFuture<Void> stopRecovering() {
        return CompletableFuture.runAsync(store.logs()::stopRecovering, keeper);
    }

    /** Closes all logs, each on its shard, and completes when that is done. No flush may be running. */
    CompletableFuture<Void> closeLogs() {
        return onEachShard((wiring, housekeeping, turn, done) -> {
            shardMoves.get(wiring.shard().index()).abandonAll();
            PartitionLifecycle lifecycle = wiring.lifecycle();
            Runnable whenClosed = () -> {
                housekeeping.checkpointAll();
                Set<Path> unclosed = lifecycle.leave(turn);
                keeper.execute(() -> store.logs().noteUnclosed(unclosed));
                done.run();
            };
            lifecycle.closeAll(closers, whenClosed, turn);
        });
    }

    private interface ShardStep {
        /** @param done to be called on the shard when the step is done */
        void run(ShardWiring wiring, Housekeeping housekeeping, ShardTurn turn, Runnable done);
    }

    private CompletableFuture<Void> onEachShard(ShardStep step) {
        Partitions partitions = store.partitions();
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (int i = 0; i < housekeepings.size(); i++) {
            Housekeeping housekeeping = housekeepings.get(i);
            ShardWiring wiring = partitions.wiringOf(partitions.shards().get(i));
            CompletableFuture<Void> done = new CompletableFuture<>();
            all.add(done);
            wiring.shard().sendEvenIfFull(turn -> step.run(wiring, housekeeping, turn, () -> done.complete(null)));
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
    }

    /**
     * Stores the partition's recovery point, up to which its log is on disk, its start and its high watermark. Then calls
     * {@code stored} on the partition's shard. Called on that shard, after the log was truncated.
     */
    public void storeRecoveryPoint(Partition partition, Runnable stored) {
        SequencedMap<OffsetCheckpoint, Long> offsets = new LinkedHashMap<>();
        offsets.put(OffsetCheckpoint.LOG_START_OFFSET, partition.log().logStartOffset());
        offsets.put(OffsetCheckpoint.RECOVERY_POINT, partition.log().recoveryPoint());
        offsets.put(OffsetCheckpoint.HIGH_WATERMARK, partition.log().highWatermark());
        partition.log().compactor().cleanedOffset().ifPresent(offset -> offsets.put(OffsetCheckpoint.CLEANER, offset));
        storeOffsets(partition, offsets, stored);
    }

    /** Stores the offsets by which a start judges the gaps and the old values in a repaired segment. */
    public void storeBeforeRepair(Partition partition, Runnable stored) {
        SequencedMap<OffsetCheckpoint, Long> offsets = new LinkedHashMap<>();
        offsets.put(OffsetCheckpoint.LOG_START_OFFSET, partition.log().logStartOffset());
        offsets.put(OffsetCheckpoint.RECOVERY_POINT, partition.log().recoveryPoint());
        partition.log().compactor().cleanedOffset().ifPresent(offset -> offsets.put(OffsetCheckpoint.CLEANER, offset));
        storeOffsets(partition, offsets, stored);
    }

    private void storeBeforeCompaction(Partition partition, Runnable stored) {
        Map<OffsetCheckpoint, Long> point =
                Map.of(OffsetCheckpoint.RECOVERY_POINT, partition.log().recoveryPoint());
        storeOffsets(partition, new LinkedHashMap<>(point), stored);
    }

    private void storeOffsets(Partition partition, SequencedMap<OffsetCheckpoint, Long> offsets, Runnable stored) {
        Shard shard = store.partitions().tableOf(partition.name()).shard();
        Runnable told = () -> shard.sendEvenIfFull(turn -> stored.run());
        store.logs().urgent().execute(() -> store.logs().checkpoints().store(partition.name(), offsets, told));
    }

    /**
     * Stores the health of the partition's log. Then calls {@code stored} on the partition's shard. Called on that shard.
     */
    public void storeHealth(Partition partition, Runnable stored) {
        Shard shard = store.partitions().tableOf(partition.name()).shard();
        Runnable told = () -> shard.sendEvenIfFull(turn -> stored.run());
        keeper.execute(() -> ledgers().whenStored(partition.name(), told));
    }

    /** Runs {@link PartitionStore#closeDirs} on the {@link KeeperThread}. */
    void closeDirs(long brokerEpoch, boolean clean) {
        keeper.execute(() -> store.closeDirs(brokerEpoch, clean));
    }
}
