package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.Moment;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FutureFolder;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.CopyCheckpoint;
import io.ottla.storage.log.partition.LogCopy;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves replicas between data folders: takes the orders, creates the copies, and cleans up afterwards.
 * {@link ShardMoves} does the copying. Owned by the {@link KeeperThread}; methods that may be called from any thread
 * say so.
 */
public final class ReplicaMoves {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMoves.class);
    private static final int PAUSE_MS = 1_000;

    private final LogFolderOwner logs;
    private final LogDirs dirs;
    private final ClusterViews views;
    private final Partitions partitions;
    private final KeeperThread keeper;
    private final DiskWork copiers;
    private final LogEnvironments environments;
    private final Map<Shard, ShardMoves> shards = new HashMap<>();
    private final Map<TopicPartition, ReplicaMove> running = new HashMap<>();
    /**
     * Accepted orders whose moves have not begun. An earlier move of the partition may be swapping its logs, or the
     * target's disk may be full.
     */
    private final Map<TopicPartition, Order> waiting = new HashMap<>();
    /**
     * Messages that start new moves on the shards. Before they are sent, the log start offsets are written to the
     * checkpoints of the target folders. Otherwise deleted records could return if the broker is killed just after a
     * move.
     */
    private final List<Runnable> beginnings = new ArrayList<>();

    ReplicaMoves(
            LogFolderOwner logs,
            ClusterViews views,
            Partitions partitions,
            KeeperThread keeper,
            DiskWork copiers,
            LogEnvironments environments) {
        this.logs = logs;
        this.dirs = logs.dirs();
        this.views = views;
        this.partitions = partitions;
        this.keeper = keeper;
        this.copiers = copiers;
        this.environments = environments;
        logs.status()
                .cancelMovesWith(
                        name -> !running.containsKey(name) || running.get(name).cancel());
    }

    /**
     * Creates the {@link ShardMoves} of {@code shard}. Called on the controller's thread, once for each shard, before
     * {@link #resume} and the first order.
     */
    ShardMoves on(Shard shard) {
        ShardMoves moves = new ShardMoves(
                partitions.wiringOf(shard), copiers, () -> views.current().producers(), new ShardMoves.Outcome() {
                    @Override
                    public void moved(ReplicaMove move) {
                        logs.urgent().execute(() -> {
                            ReplicaMoves.this.moved(move);
                            logs.status().moveEnded(move.partition());
                            takeWaiting(move.partition());
                        });
                    }

                    @Override
                    public void dropped(ReplicaMove move) {
                        logs.urgent().execute(() -> {
                            ReplicaMoves.this.dropped(move);
                            logs.status().moveEnded(move.partition());
                            takeWaiting(move.partition());
                        });
                    }
                });
        shards.put(shard, moves);
        return moves;
    }

    /** An order to move a partition's replica to a data folder. */
    public record Order(TopicPartition partition, String logDir) {}

    /**
     * Takes orders, and tells {@code whenTaken} which orders were accepted. The moves end later. Called from any
     * thread.
     */
    public void order(List<Order> orders, Consumer<List<ErrorCode>> whenTaken) {
        keeper.execute(() -> {
            List<ErrorCode> taken = new ArrayList<>();
            orders.forEach(
                    order -> taken.add(isCordoned(order) ? ErrorCode.INVALID_REPLICA_ASSIGNMENT : takeNew(order)));
            beginAll();
            whenTaken.accept(taken);
        });
    }

    private boolean isCordoned(Order order) {
        return target(order).filter(views.current()::cordons).isPresent();
    }

    private Optional<LogDir> target(Order order) {
        Optional<Path> path = ClusterView.parsePath(order.logDir());
        return dirs.online().stream()
                .filter(dir -> path.equals(Optional.of(dir.path())))
                .findFirst();
    }

    /** Takes an order from a client. During a shortage, the client has to try again. */
    private ErrorCode takeNew(Order order) {
        try {
            return take(order);
        } catch (Shortage shortage) {
            LOG.warn("Could not move {} to {}: {}", order.partition(), order.logDir(), shortage.getMessage());
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
    }

    /** Takes an order that was accepted before. During a shortage, tries again later. */
    private void takeAccepted(Order order) {
        TopicPartition name = order.partition();
        try {
            take(order);
        } catch (Shortage shortage) {
            LOG.warn(
                    "Could not move {} to {}; trying again in {} ms: {}",
                    name,
                    order.logDir(),
                    PAUSE_MS,
                    shortage.getMessage());
            waiting.put(name, order);
            keeper.later(PAUSE_MS, () -> takeWaiting(name));
        }
    }

    /** @throws Shortage when the copy cannot be created now */
    private ErrorCode take(Order order) {
        TopicPartition name = order.partition();
        if (PartitionFolder.futureNameOf(name, Uuid.ZERO).isEmpty()) {
            return ErrorCode.INVALID_TOPIC_EXCEPTION;
        }
        if (ClusterView.parsePath(order.logDir())
                .filter(dirs.offline()::contains)
                .isPresent()) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        Optional<LogDir> target = target(order);
        if (target.isEmpty()) {
            return ErrorCode.LOG_DIR_NOT_FOUND;
        }
        Optional<LogDir> current = dirs.dirOf(name);
        PartitionRegistration registration = views.current().image().topics().partition(name.topic(), name.partition());
        if (registration == null
                || !registration.replicas().contains(views.current().nodeId())) {
            // If this node gets the replica later, the log is created in the chosen folder.
            dirs.choose(name, target.get());
            return registration == null ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.REPLICA_NOT_AVAILABLE;
        }
        if (current.isEmpty()) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        return take(order, current.get(), target.get());
    }

    private ErrorCode take(Order order, LogDir current, LogDir target) {
        TopicPartition name = order.partition();
        waiting.remove(name);
        ReplicaMove before = running.get(name);
        if (before != null && before.future().dir() == target && !before.isCancelled() && isOfCluster(before)) {
            return ErrorCode.NONE;
        }
        if (before != null && !before.cancel()) {
            waiting.put(name, order);
            return ErrorCode.NONE;
        }
        if (current == target) {
            return ErrorCode.NONE;
        }
        try {
            begin(name, current, target);
            return ErrorCode.NONE;
        } catch (Shortage passing) {
            throw passing;
        } catch (StorageFailure failure) {
            logs.status().failed(failure);
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
    }

    private void takeWaiting(TopicPartition name) {
        Order order = waiting.remove(name);
        if (order != null) {
            takeAccepted(order);
            beginAll();
        }
    }

    /** Tells if the move's topic still exists. A new topic may have its name, but not its id. */
    private boolean isOfCluster(ReplicaMove move) {
        return views.current().image().topics().topic(move.topicId()) != null;
    }

    private void begin(TopicPartition name, LogDir current, LogDir target) {
        ClusterView view = views.current();
        Uuid topicId = view.image().topics().topic(name.topic()).id();
        TopicSettings settings = view.settingsOf(name.topic());
        Uuid id = dirs.newId();
        String folderName = PartitionFolder.futureNameOf(name, id).orElseThrow();
        FutureFolder future = new FutureFolder(name, target, target.path().resolve(folderName));
        RecoveredLog empty = dirs.futures().create(future, topicId, settings.log(), view.producers(), keeper.nowMs());
        begin(future, current, topicId, copyOf(empty));
    }

    private LogCopy copyOf(RecoveredLog files) {
        LogEnvironment environment = environments.ofCopy();
        return new LogCopy(
                new PartitionLog(
                        files,
                        views.current().settingsOf(files.partition().topic()).log(),
                        environment),
                environment);
    }

    private void begin(FutureFolder future, LogDir current, Uuid topicId, LogCopy copy) {
        TopicPartition name = future.partition();
        DiskJob job = partitions
                .wiringOf(name)
                .environment()
                .jobs()
                .open(JobKind.MOVE, name, future.dir().path());
        ReplicaMove move =
                new ReplicaMove(current, future, topicId, dirs.futures().swapOf(future), copy, job);
        ReplicaMove before = running.put(name, move);
        Shard shard = partitions.ownerOf(name);
        LOG.info("Moving {} to {}", name, future.dir());
        beginnings.add(() -> shard.sendEvenIfFull(turn -> {
            ShardMoves moves = shards.get(shard);
            if (before != null) {
                before.cancel();
            }
            moves.begin(move, turn);
        }));
    }

    private void beginAll() {
        if (!beginnings.isEmpty()) {
            logs.checkpoints().note(OffsetCheckpoint.LOG_START_OFFSET, Map.of(), true);
            beginnings.forEach(Runnable::run);
            beginnings.clear();
        }
    }

    private void moved(ReplicaMove move) {
        running.remove(move.partition(), move);
        logs.status().swapped(move.partition(), move.topicId(), move.future().dir());
        long delayMs =
                views.current().settingsOf(move.partition().topic()).log().fileDeleteDelayMs();
        try {
            dirs.futures()
                    .noteSwapped(move.future(), move.swap(), Moment.later(keeper.nowMs(), delayMs))
                    .ifPresent(logs::deleteLater);
            logs.checkpoints().writeAll();
            logs.status().reportFolder(move.topicId(), move.partition().partition());
        } catch (StorageFailure failure) {
            logs.status().failed(failure);
        }
    }

    private void dropped(ReplicaMove move) {
        running.remove(move.partition(), move);
        if (!move.cancel()) {
            logs.status().swapped(move.partition(), move.topicId(), move.from());
        }
        if (isOnlyLog(move)) {
            LOG.error(
                    "Kept {}, which may be the only copy of {}: the move failed halfway. The next start finishes it",
                    move.future().folder(),
                    move.partition());
            return;
        }
        drop(move.future());
    }

    /** True if the old log is marked for deletion. The next start then needs the copy. Also true if the disk fails. */
    private boolean isOnlyLog(ReplicaMove move) {
        try {
            return dirs.disk().exists(move.swap().deleted());
        } catch (IOException unknown) {
            return true;
        }
    }

    private void drop(FutureFolder future) {
        if (!dirs.online().contains(future.dir())) {
            return;
        }
        try {
            dirs.futures().drop(future, dirs.newId(), keeper.nowMs()).ifPresent(logs::deleteLater);
        } catch (Shortage shortage) {
            // If the copy stayed, the next start would resume the move.
            keeper.later(PAUSE_MS, () -> drop(future));
        } catch (StorageFailure failure) {
            logs.status().failed(failure);
        }
    }

    /**
     * Takes up the moves of the last run when the logs are open, even to a cordoned folder. A copy without a checkpoint is
     * dropped at once, and begins again. Deleted topics are left out.
     */
    void resume(List<FutureFolder> unfinished) {
        List<FutureFolder> wanted =
                unfinished.stream().filter(this::isOfCluster).toList();
        Map<FutureFolder, CopyCheckpoint> kept = new HashMap<>();
        wanted.forEach(future -> checkpointOf(future).ifPresent(checkpoint -> kept.put(future, checkpoint)));
        unfinished.stream().filter(future -> !kept.containsKey(future)).forEach(this::drop);
        keeper.execute(() -> {
            for (FutureFolder future : wanted) {
                if (kept.containsKey(future) && !goOn(future, kept.get(future))) {
                    drop(future);
                }
                takeAccepted(new Order(future.partition(), future.dir().path().toString()));
            }
            beginAll();
        });
    }

    private Optional<CopyCheckpoint> checkpointOf(FutureFolder future) {
        try {
            return CopyCheckpoint.read(dirs.disk(), future.folder());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns false if the copy cannot be used. That of a tiered log depends on a state that is not in its batches. */
    private boolean goOn(FutureFolder future, CopyCheckpoint checkpoint) {
        TopicPartition name = future.partition();
        ClusterView view = views.current();
        TopicSettings settings = view.settingsOf(name.topic());
        Optional<LogDir> current = dirs.dirOf(name).filter(dir -> dir != future.dir());
        if (current.isEmpty()
                || running.containsKey(name)
                || settings.isTiered()
                || !dirs.online().contains(future.dir())
                || !isOfCluster(future)) {
            return false;
        }
        LogCopy copy = null;
        try {
            copy = copyOf(dirs.futures()
                    .reopen(future, checkpoint.endOffset(), settings.log(), view.producers(), keeper.nowMs()));
            copy.resumeAt(checkpoint, keeper.nowMs());
            begin(
                    future,
                    current.get(),
                    view.image().topics().topic(name.topic()).id(),
                    copy);
            return true;
        } catch (RuntimeException unusable) {
            LOG.warn("Copying {} anew, since {} cannot be opened: {}", name, future.folder(), unusable.getMessage());
            Optional.ofNullable(copy).ifPresent(LogCopy::abandon);
            return false;
        }
    }

    private boolean isOfCluster(FutureFolder future) {
        TopicImage topic =
                views.current().image().topics().topic(future.partition().topic());
        return topic != null && dirs.futures().isOf(future, topic.id());
    }
}
