package io.ottla.broker.data.partition;

import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.disk.Disk;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link DiskPace} for each use of a folder that is slow for a shard, and publishes it. Tells which replicas
 * should leave their work to others. Owned by the shard.
 */
public final class FolderPaces {
    /** Followers outpace a leader that needs this many times as long for a write. */
    private static final int OUTPACED_FACTOR = 4;

    private static final long FORGET_EVERY_MS = 30_000;
    private static final Logger LOG = LoggerFactory.getLogger(FolderPaces.class);

    private final Shard shard;
    private final Map<FolderUse, DiskPace> paces = new HashMap<>();
    private final Set<Path> comparingSyncs = new HashSet<>();
    private final Set<Path> retryingSyncs = new HashSet<>();
    private final LineLimit lines = new LineLimit(more -> LOG.info("Left out {} more lines about slow disks", more));

    /** Null while the disks are not timed. */
    private SlowDisks disks;

    private BiConsumer<Partition, ShardTurn> onTooSlow = (partition, turn) -> {};
    private List<Path> hungFiles = List.of();
    private Set<FolderUse> slowForLong = Set.of();
    private boolean isForgettingDue;

    record FolderUse(Path dir, DiskUse use) {
        static FolderUse of(Partition partition, DiskUse use) {
            return new FolderUse(dirOf(partition), use);
        }
    }

    FolderPaces(Shard shard) {
        this.shard = shard;
    }

    void reportTo(SlowDisks given) {
        disks = given;
    }

    /** Sets the listener for clients that wait for a disk that is {@linkplain #isTooSlow too slow}. */
    public void onTooSlow(BiConsumer<Partition, ShardTurn> listener) {
        onTooSlow = listener;
    }

    /** The clock that times the disks; 0 while they are not timed. The threads that do the shard's work may call it. */
    long nowMs() {
        return disks == null ? 0 : disks.nowMs();
    }

    static Path dirOf(Partition partition) {
        return partition.log().folder().getParent();
    }

    /** True if the partition's new records wait for a slow disk. */
    public boolean isSlow(Partition partition) {
        return holds(partition, DiskUse.WRITE, DiskPace::isSlow)
                || holds(partition, DiskUse.SYNC, DiskPace::isSlow)
                || hangs(partition);
    }

    /** True if the last write to the partition's disk took a second or more. */
    public boolean isVerySlow(Partition partition) {
        return holds(partition, DiskUse.WRITE, DiskPace::isVerySlow)
                || holds(partition, DiskUse.SYNC, DiskPace::isVerySlow)
                || hangs(partition);
    }

    /** True if each write to the partition's disk takes seconds, and other brokers have proved much faster. */
    public boolean isOutpaced(Partition partition) {
        return isOutpaced(partition, DiskUse.WRITE) || isOutpaced(partition, DiskUse.SYNC) || hangs(partition);
    }

    /** Only a leader learns how fast other brokers write. Its finding holds for all replicas in the folder. */
    private boolean isOutpaced(Partition partition, DiskUse use) {
        return holds(partition, use, DiskPace::isCrawling) && disks.isOutpaced(FolderUse.of(partition, use));
    }

    /** The result of the latest {@link DiskProbe}. A quick disk needs half the time that counts as very slow. */
    public Fitness.Writes probe(Partition partition, Disk disk) {
        if (disks == null) {
            return Fitness.Writes.NONE;
        }
        DiskProbe probe = disks.probeOf(dirOf(partition));
        if (probe.writesWithin(DiskUse.SYNC.verySlowMs / 2, disk)) {
            return Fitness.Writes.QUICK;
        }
        return probe.writesWithin(SlowDisks.RESPONSE_MS, disk) ? Fitness.Writes.SLOW : Fitness.Writes.NONE;
    }

    /** True if the replica should leave the work to others. */
    public boolean isTooSlow(Partition partition) {
        return hangs(partition) || Stream.of(DiskUse.values()).anyMatch(use -> isTooSlow(partition, use));
    }

    /** Where the replica can compare its disk with others, only that counts. */
    private boolean isTooSlow(Partition partition, DiskUse use) {
        return isOutpaced(partition, use)
                || (!canCompare(partition, use)
                        && holds(partition, use, DiskPace::hasLongCrawled)
                        && !disks.isMatched(FolderUse.of(partition, use)));
    }

    /** A follower's fetch proves a flush only if each record needs one. */
    private static boolean canCompare(Partition partition, DiskUse use) {
        return partition.leadership().leads()
                && switch (use) {
                    case WRITE -> true;
                    case SYNC -> partition.settings().log().flushes().messages() == 1;
                    case READ -> false;
                };
    }

    private boolean holds(Partition partition, DiskUse use, Predicate<DiskPace> verdict) {
        if (paces.isEmpty() || (use == DiskUse.SYNC && !partition.flushesBeforeAcks())) {
            return false;
        }
        DiskPace pace = paces.get(FolderUse.of(partition, use));
        return pace != null && verdict.test(pace);
    }

    private boolean hangs(Partition partition) {
        return !hungFiles.isEmpty()
                && hungFiles.stream()
                        .anyMatch(file -> file.toAbsolutePath()
                                .startsWith(dirOf(partition).toAbsolutePath()));
    }

    /** Notes the files whose calls hang, while the disks of other brokers work. */
    void noteHung(List<Path> files, Collection<Partition> all, ShardTurn turn) {
        hungFiles = files;
        all.stream().filter(this::hangs).forEach(partition -> onTooSlow.accept(partition, turn));
    }

    /** Notes that clients of a partition wait for its disk. */
    void waits(Partition partition, DiskUse use, ShardTurn turn) {
        if (isTooSlow(partition, use)) {
            onTooSlow.accept(partition, turn);
        }
    }

    void took(Partition partition, DiskUse use, long bytes, long beganMs, long endedMs, ShardTurn turn) {
        long tookMs = endedMs - beganMs;
        if ((tookMs < use.slowMs && paces.isEmpty()) || beganMs == 0) {
            return;
        }
        FolderUse key = FolderUse.of(partition, use);
        DiskPace pace = paces.computeIfAbsent(key, any -> new DiskPace(use));
        boolean wasSlow = pace.isSlow();
        boolean wasCompared = pace.isOutpaced() || pace.isMatched();
        pace.took(bytes, beganMs, endedMs);
        if (pace.isClear()) {
            paces.remove(key);
        }
        if (pace.isSlow() != wasSlow || pace.isSlowForLong(endedMs) != slowForLong.contains(key) || wasCompared) {
            publish();
        }
        if (pace.isSlow() && !wasSlow && lines.admits(turn)) {
            LOG.info(
                    "The disk of {} is slow: {} took {} ms. If that lasts, check the device and its load",
                    key.dir(),
                    use.words,
                    tookMs);
        }
        if (use == DiskUse.WRITE && tookMs >= use.verySlowMs) {
            // The log then still ends with this write, unless a quick one has followed and made the comparison void.
            turn.timers()
                    .at(
                            turn.nowMs() + tookMs / OUTPACED_FACTOR,
                            nowMs -> compare(partition, partition.log().logEndOffset(), pace));
        }
        forgetLater(turn);
    }

    /**
     * A former leader that follows needs no flush. Without one, nothing would show that its disk is quick again. The flush
     * waits for a quick probe, since a slow one would count as a hang, and hold up the flushes of leaders.
     */
    void retrySyncs(Partition partition, Disk disk, Burst burst, ShardTurn turn) {
        Path dir = dirOf(partition);
        if (followsAfterSlowSyncs(partition) && retryingSyncs.add(dir)) {
            // This call begins the probe.
            probe(partition, disk);
            turn.timers().at(turn.nowMs() + DiskUse.SYNC.verySlowMs / 2, _ -> {
                retryingSyncs.remove(dir);
                if (partition.isOnline()
                        && followsAfterSlowSyncs(partition)
                        && probe(partition, disk) == Fitness.Writes.QUICK) {
                    partition.log().flushes().await(partition.log().logEndOffset());
                    burst.touch(partition, turn);
                }
            });
        }
    }

    private boolean followsAfterSlowSyncs(Partition partition) {
        return !partition.leadership().leads() && holds(partition, DiskUse.SYNC, DiskPace::isVerySlow);
    }

    /** Called when a log's end has moved. Followers flush at the same time as their leader, so they are timed from now. */
    void compareSyncs(Partition partition, ShardTurn turn) {
        if (holds(partition, DiskUse.SYNC, DiskPace::isVerySlow)
                && canCompare(partition, DiskUse.SYNC)
                && partition.hasFollowers()
                && comparingSyncs.add(dirOf(partition))) {
            FolderUse key = FolderUse.of(partition, DiskUse.SYNC);
            DiskPace pace = paces.get(key);
            long endOffset = partition.log().logEndOffset();
            turn.timers().at(turn.nowMs() + DiskUse.SYNC.verySlowMs / 2, nowMs -> {
                comparingSyncs.remove(key.dir());
                compare(partition, endOffset, pace);
            });
        }
    }

    private void compare(Partition partition, long endOffset, DiskPace pace) {
        int followers = partition.role() instanceof Role.Leader leader
                ? leader.followed().registration().isr().size() - 1
                : 0;
        if (followers > 0) {
            pace.compared(partition.followersWith(endOffset).size() >= followers);
            publish();
        }
    }

    private void forgetLater(ShardTurn turn) {
        if (isForgettingDue || paces.isEmpty()) {
            return;
        }
        isForgettingDue = true;
        turn.timers().at(turn.nowMs() + FORGET_EVERY_MS, nowMs -> {
            isForgettingDue = false;
            paces.values().removeIf(pace -> pace.isOutdated(disks.nowMs()));
            publish();
            forgetLater(turn);
        });
    }

    private void publish() {
        slowForLong = keys(pace -> pace.isSlowForLong(disks.nowMs()));
        disks.found(
                shard,
                new SlowDisks.Finding(
                        keys(DiskPace::isSlow), slowForLong, keys(DiskPace::isOutpaced), keys(DiskPace::isMatched)));
    }

    private Set<FolderUse> keys(Predicate<DiskPace> wanted) {
        return paces.keySet().stream()
                .filter(key -> wanted.test(paces.get(key)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
