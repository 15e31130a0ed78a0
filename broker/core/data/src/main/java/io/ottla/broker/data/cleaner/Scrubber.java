package io.ottla.broker.data.cleaner;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.Moment;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.PartitionLog;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all logs of the broker once in each interval, to find damage while other replicas still have the records. Its
 * state has one owner at a time: each step sends the next one to the shard of its log, or to a thread for the disk.
 *
 * <pre>
 *   list the logs ──the round is due──► check a piece, pause ──no log is left──► wait for the next round
 *         ▲                                ▲          │                                  │
 *         │                                └──────────┘                                  │
 *         └──────────────────────────────────────────────────────────────────────────────┘
 * </pre>
 */
public final class Scrubber {
    private static final int PIECE_BYTES = 1 << 20;

    /** A piece costs at least this much of the budget, for opening its files. */
    private static final int SEEK_BYTES = 128 * 1024;

    /** The rate is higher if the round would otherwise take more than half of the interval. */
    private static final double BYTES_PER_SECOND_MIN = 4 << 20;

    private static final long FIRST_PAUSE_MS = 60_000;
    private static final long STORE_EVERY_MS = 60_000;

    /** A piece may fail once because compaction has replaced its file. */
    private static final int ATTEMPTS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    private final Partitions partitions;
    private final long intervalMs;
    private final Counter checkedBytes;
    private final Counter rounds;

    /** The logs that are left in this round, and their ends when they were listed. */
    private final NavigableMap<TopicPartition, Long> ends = new TreeMap<>();

    private final Set<Path> logDirs = new TreeSet<>();
    /** The work on the first of these logs; null until it begins. */
    private DiskJob job;

    /** Null until it is read from its file. */
    private ScrubPosition position;

    private long roundBytes;
    private long storedMs;
    private int failures;

    /** The clock of the budget. The time of day may jump, and each shard has a steady clock of its own. */
    private long spentMs;

    private volatile boolean stopped;

    public Scrubber(Partitions partitions, long intervalMs, Metrics metrics) {
        this.partitions = partitions;
        this.intervalMs = intervalMs;
        this.checkedBytes = metrics.counter(MetricName.of("scrub_bytes_total"));
        this.rounds = metrics.counter(MetricName.of("scrub_rounds_total"));
    }

    /** Begins after a pause, which leaves the disks to the start of the broker. */
    public void start() {
        on(partitions.shards().getFirst(), turn -> listLater(Math.min(intervalMs, FIRST_PAUSE_MS), turn));
    }

    /** Takes no more steps. Any thread may call it. */
    public void stop() {
        stopped = true;
    }

    private void on(Shard shard, Consumer<ShardTurn> step) {
        shard.sendEvenIfFull(turn -> {
            if (stopped) {
                closeJob();
            } else {
                step.accept(turn);
            }
        });
    }

    private void onDisk(Consumer<Disk> work, Consumer<ShardTurn> then) {
        ShardWiring wiring = partitions.wiringOf(partitions.shards().getFirst());
        on(
                wiring.shard(),
                turn -> wiring.diskThreads()
                        .submit(() -> work.accept(wiring.environment().disk()), failure -> on(wiring.shard(), then)));
    }

    private void listLater(long pauseMs, ShardTurn turn) {
        ends.clear();
        logDirs.clear();
        roundBytes = 0;
        turn.timers().at(Moment.later(turn.nowMs(), pauseMs), nowMs -> list(0));
    }

    private void list(int shardIndex) {
        Shard shard = partitions.shards().get(shardIndex);
        on(shard, turn -> {
            partitions.tableOf(shard).allUnsorted().forEach(partition -> add(partition.log()));
            if (shardIndex + 1 < partitions.shards().size()) {
                list(shardIndex + 1);
            } else {
                long latestMs = Moment.later(turn.nowMs(), intervalMs);
                onDisk(disk -> schedule(disk, latestMs), this::beginIfDue);
            }
        });
    }

    private void add(PartitionLog log) {
        if (log.sizeBytes() > 0) {
            ends.put(log.partition(), log.logEndOffset());
            logDirs.add(log.folder().getParent());
            roundBytes += log.sizeBytes() + (long) SEEK_BYTES * log.segmentCount();
        }
    }

    /** Makes the next round begin at {@code latestMs} or before, even if the clock or the interval has changed. */
    private void schedule(Disk disk, long latestMs) {
        position = Optional.ofNullable(position)
                .or(() -> ScrubPosition.read(disk, logDirs))
                .filter(known -> known.roundMs() <= latestMs)
                .orElse(ScrubPosition.startOfRound(latestMs));
        position.write(disk, logDirs);
    }

    private void beginIfDue(ShardTurn turn) {
        if (position.roundMs() > turn.nowMs()) {
            listLater(position.roundMs() - turn.nowMs(), turn);
        } else {
            ends.headMap(position.partition()).clear();
            storedMs = spentMs;
            next(turn);
        }
    }

    private void next(ShardTurn turn) {
        if (ends.isEmpty()) {
            rounds.increment();
            LOG.info("Checked all logs for damage");
            long nextMs =
                    Math.max(Moment.later(position.roundMs(), intervalMs), Moment.later(turn.nowMs(), intervalMs / 2));
            position = ScrubPosition.startOfRound(nextMs);
            onDisk(disk -> position.write(disk, logDirs), later -> listLater(nextMs - later.nowMs(), later));
        } else if (spentMs - storedMs >= STORE_EVERY_MS) {
            storedMs = spentMs;
            onDisk(disk -> position.write(disk, logDirs), this::next);
        } else {
            on(partitions.ownerOf(ends.firstKey()), this::checkPiece);
        }
    }

    private void checkPiece(ShardTurn turn) {
        TopicPartition name = ends.firstKey();
        ShardWiring wiring = partitions.wiringOf(name);
        Partition partition = wiring.table().online(name);
        OptionalLong start = partition == null ? OptionalLong.empty() : startOfPiece(partition.log());
        if (start.isEmpty()) {
            ends.remove(name);
            closeJob();
            failures = 0;
            next(turn);
            return;
        }
        if (!jobOf(partition.log(), wiring.environment()).mayRun(spentMs)) {
            pause(0, turn);
            return;
        }
        long begunMs = turn.steadyMs();
        wiring.coldReads().scrub(partition, start.getAsLong(), PIECE_BYTES, (read, later) -> {
            position = new ScrubPosition(position.roundMs(), name, read.nextOffset());
            boolean isChecked =
                    read.nextOffset() > start.getAsLong() || read.damage().isPresent();
            failures = isChecked || read.lackedFiles() ? 0 : failures + 1;
            checkedBytes.add(read.readBytes());
            spentMs += later.steadyMs() - begunMs;
            pause(read.readBytes(), later);
        });
    }

    private DiskJob jobOf(PartitionLog log, LogEnvironment environment) {
        if (job == null) {
            environment
                    .jobs()
                    .throttle(JobKind.SCRUB, Math.max(BYTES_PER_SECOND_MIN, 2_000.0 * roundBytes / intervalMs));
            job = log.openJob(JobKind.SCRUB);
            job.needs(0, log.sizeBytes());
        }
        return job;
    }

    private void closeJob() {
        if (job != null) {
            job.close();
            job = null;
        }
    }

    /** Empty if the log is done with. */
    private OptionalLong startOfPiece(PartitionLog log) {
        long reached = Math.max(
                log.tier().localStartOffset(), log.partition().equals(position.partition()) ? position.offset() : 0);
        if (failures >= ATTEMPTS) {
            LOG.error(
                    "Could not check {} from offset {} on, since {} cannot be read. Check its disk",
                    log.partition(),
                    reached,
                    log.folder());
            return OptionalLong.empty();
        }
        long start =
                log.coldReads().damageAt(reached).map(OffsetRange::toOffset).orElse(reached);
        return start < Math.min(ends.get(log.partition()), log.logEndOffset())
                ? OptionalLong.of(start)
                : OptionalLong.empty();
    }

    private void pause(int readBytes, ShardTurn turn) {
        long pauseMs = job.done(Math.max(SEEK_BYTES, readBytes), spentMs);
        spentMs += pauseMs;
        turn.timers().at(turn.nowMs() + pauseMs, nowMs -> next(turn));
    }
}
