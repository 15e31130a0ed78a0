package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.balance.LeaderSurplus;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Reports the data folders and their logs, for DescribeLogDirs and for metrics. Each shard describes its logs. The
 * thread that owns the folders then asks for the disk space. Safe from any thread.
 */
public final class LogDirReports {
    private final Partitions partitions;
    private final ClusterViews views;
    private final LogDirs dirs;
    private final Executor keeper;
    private final List<ShardMoves> moves;
    private final CompletionStage<Void> startEnded;

    private record Located(Path dir, LogDirReport.Log log) {}

    /**
     * @param keeper the thread that owns {@code dirs}
     * @param moves the moves of logs to other data folders: one object for each shard, in the order of the shards
     * @param startEnded completes when all logs are open. An earlier report would lack some
     */
    LogDirReports(
            Partitions partitions,
            ClusterViews views,
            LogDirs dirs,
            Executor keeper,
            List<ShardMoves> moves,
            CompletionStage<Void> startEnded) {
        this.moves = moves;
        this.startEnded = startEnded;
        this.partitions = partitions;
        this.views = views;
        this.dirs = dirs;
        this.keeper = keeper;
    }

    /**
     * Passes a report of each data folder to {@code whenDone}, on the thread that owns the folders. {@code onFailure}
     * is called on that thread or on a shard.
     */
    public void request(Consumer<List<LogDirReport>> whenDone, Consumer<Throwable> onFailure) {
        var unused = startEnded.thenRun(() -> gather(whenDone, onFailure));
    }

    /** This broker's {@link LeaderSurplus}. */
    public int leaderSurplus() {
        ClusterView view = views.current();
        return LeaderSurplus.of(view.nodeId(), view.image().configs().ofCluster());
    }

    private void gather(Consumer<List<LogDirReport>> whenDone, Consumer<Throwable> onFailure) {
        Gather.<Shard, List<Located>>start(
                partitions.shards(),
                shard -> shard,
                (turn, part) -> part.answer(part.place(0), logsOf(part.shard())),
                new Gather.Ending<>(
                        logs -> keeper.execute(() -> finish(logs, whenDone, onFailure)),
                        place -> List.of(),
                        onFailure));
    }

    private List<Located> logsOf(Shard shard) {
        PartitionTable table = partitions.tableOf(shard);
        List<Located> logs = new ArrayList<>();
        for (ReplicaMove move : moves.get(shard.index()).running().values()) {
            Partition partition = table.online(move.partition());
            if (partition != null) {
                long lag = Math.max(0, partition.log().logEndOffset() - move.copiedTo());
                logs.add(new Located(
                        move.future().dir().path(),
                        new LogDirReport.Log(move.partition(), move.copiedBytes(), lag, true, 0)));
            }
        }
        for (Partition partition : table.allUnsorted()) {
            long lag = Math.max(0, partition.highWatermark() - partition.log().logEndOffset());
            logs.add(new Located(
                    partition.log().folder().getParent(),
                    new LogDirReport.Log(
                            partition.name(),
                            partition.log().sizeBytes(),
                            lag,
                            false,
                            partition.leaderBytes().get())));
        }
        return logs;
    }

    private void finish(
            List<List<Located>> logs, Consumer<List<LogDirReport>> whenDone, Consumer<Throwable> onFailure) {
        try {
            List<Located> all = logs.stream().flatMap(List::stream).toList();
            List<LogDirReport> reports = new ArrayList<>();
            dirs.online().forEach(dir -> reports.add(describe(dir, all)));
            dirs.offline().forEach(path -> reports.add(LogDirReport.offline(path)));
            whenDone.accept(reports);
        } catch (RuntimeException broken) {
            onFailure.accept(broken);
        }
    }

    private LogDirReport describe(LogDir dir, List<Located> all) {
        List<LogDirReport.Log> logs = all.stream()
                .filter(located -> located.dir().equals(dir.path()))
                .map(Located::log)
                .sorted(Comparator.comparing(LogDirReport.Log::partition))
                .toList();
        return LogDirReport.of(dir, isCordoned(dir), logs);
    }

    private boolean isCordoned(LogDir dir) {
        ClusterView view = views.current();
        return view.cordons(dir) && view.image().metadataVersion().hasCordonedDirectories();
    }
}
