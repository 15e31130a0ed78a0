package io.ottla.broker.data.partition;

import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a {@link WritePace} for each folder to which a shard's writes are slow, and publishes it. Owned by the shard. */
final class FolderPaces {
    /** Followers outpace a leader that needs this many times as long for a write. */
    private static final int OUTPACED_FACTOR = 4;

    private static final long FORGET_EVERY_MS = 30_000;
    private static final Logger LOG = LoggerFactory.getLogger(FolderPaces.class);

    private final Shard shard;
    private final SlowDisks disks;
    private final Map<Path, WritePace> paces = new HashMap<>();
    private final LineLimit lines = new LineLimit(more -> LOG.info("Left out {} more lines about slow disks", more));
    private Set<Path> slowForLong = Set.of();
    private boolean isForgettingDue;

    FolderPaces(Shard shard, SlowDisks disks) {
        this.shard = shard;
        this.disks = disks;
    }

    static Path dirOf(Partition partition) {
        return partition.log().folder().getParent();
    }

    boolean isSlow(Partition partition) {
        return holds(partition, WritePace::isSlow);
    }

    boolean isVerySlow(Partition partition) {
        return holds(partition, WritePace::isVerySlow);
    }

    /** Only a leader learns how fast other brokers write. Its finding holds for all replicas in the folder. */
    boolean isOutpaced(Partition partition) {
        return holds(partition, WritePace::isCrawling) && disks.isOutpaced(dirOf(partition));
    }

    boolean hasLongCrawled(Partition partition) {
        return holds(partition, WritePace::hasLongCrawled) && !disks.isMatched(dirOf(partition));
    }

    private boolean holds(Partition partition, Predicate<WritePace> verdict) {
        WritePace pace = paces.isEmpty() ? null : paces.get(dirOf(partition));
        return pace != null && verdict.test(pace);
    }

    void wrote(Partition partition, long bytes, long beganMs, long endedMs, ShardTurn turn) {
        long tookMs = endedMs - beganMs;
        if (tookMs < WritePace.SLOW_MS && paces.isEmpty()) {
            return;
        }
        Path dir = dirOf(partition);
        WritePace pace = paces.computeIfAbsent(dir, any -> new WritePace());
        boolean wasSlow = pace.isSlow();
        boolean wasSlowForLong = slowForLong.contains(dir);
        boolean wasCompared = pace.isOutpaced() || pace.isMatched();
        pace.wrote(bytes, beganMs, endedMs);
        if (pace.isClear()) {
            paces.remove(dir);
        }
        if (pace.isSlow() != wasSlow || pace.isSlowForLong(endedMs) != wasSlowForLong || wasCompared) {
            publish();
        }
        if (pace.isSlow() && !wasSlow && lines.admits(turn)) {
            LOG.info(
                    "The disk of {} is slow: a write took {} ms. If that lasts, check the device and its load",
                    dir,
                    tookMs);
        }
        if (tookMs >= WritePace.VERY_SLOW_MS) {
            turn.timers().at(turn.nowMs() + tookMs / OUTPACED_FACTOR, nowMs -> compare(partition, pace));
        }
        forgetLater(turn);
    }

    /** The log still ends with the very slow write, unless a quick one has followed and made the comparison void. */
    private void compare(Partition partition, WritePace pace) {
        Leadership.Followed followed = partition.leadership().followed();
        int followers = followed == null ? 0 : followed.registration().isr().size() - 1;
        if (followers > 0) {
            pace.compared(
                    partition.followersWith(partition.log().logEndOffset()).size() >= followers);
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
        slowForLong = dirs(pace -> pace.isSlowForLong(disks.nowMs()));
        disks.found(
                shard,
                new SlowDisks.Finding(
                        dirs(WritePace::isSlow), slowForLong, dirs(WritePace::isOutpaced), dirs(WritePace::isMatched)));
    }

    private Set<Path> dirs(Predicate<WritePace> wanted) {
        return paces.keySet().stream()
                .filter(dir -> wanted.test(paces.get(dir)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
