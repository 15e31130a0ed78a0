package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The data folders that the shards have found slow, and the means for writing to them. Safe from any thread. */
public final class SlowDisks {
    private final Shards shards;
    private final LongSupplier clockMs;
    private final Function<Path, DiskWork> writers;
    private final AtomicReferenceArray<List<Path>> findings;

    /**
     * @param clockMs a clock that never jumps
     * @param writers returns the threads that write to a data folder
     */
    public SlowDisks(Shards shards, LongSupplier clockMs, Function<Path, DiskWork> writers) {
        this.shards = shards;
        this.clockMs = clockMs;
        this.writers = writers;
        this.findings = new AtomicReferenceArray<>(shards.all().size());
        shards.all().forEach(shard -> findings.set(shard.index(), List.of()));
    }

    /** Lets the shards time their writes from now on. */
    public void watch(Partitions partitions) {
        for (Shard shard : shards.all()) {
            shard.sendEvenIfFull(turn -> partitions.tableOf(shard).writes().reportTo(this));
        }
    }

    public List<Path> slow() {
        SortedSet<Path> all = new TreeSet<>();
        for (int i = 0; i < findings.length(); i++) {
            all.addAll(findings.get(i));
        }
        return List.copyOf(all);
    }

    /** A shard with a slow disk still waits for it at times, as when a segment rolls. No I/O loop may wait with it. */
    void found(Shard shard, List<Path> slow) {
        findings.set(shard.index(), slow);
        shards.admitVisitors(shard, slow.isEmpty());
    }

    long nowMs() {
        return clockMs.getAsLong();
    }

    DiskWork writersOf(Path dir) {
        return writers.apply(dir);
    }
}
