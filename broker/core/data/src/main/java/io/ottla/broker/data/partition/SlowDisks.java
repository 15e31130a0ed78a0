package io.ottla.broker.data.partition;

import io.ottla.broker.data.partition.FolderPaces.FolderUse;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.disk.Disk;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The data folders that the shards have found slow, and the means for writing to them. Safe from any thread. */
public final class SlowDisks {
    /** The copies of batches that wait for slow disks take up to this fraction of the heap, on all shards together. */
    private static final int HEAP_SHARE = 16;

    /** Half the time after which a disk counts as hung. */
    static final long RESPONSE_MS = 2_500;

    private final Shards shards;
    private final long copiedBytesMax;
    private final LongSupplier clockMs;
    private final Function<Path, DiskWork> writers;
    private final AtomicReferenceArray<Finding> findings;
    private final Map<Path, DiskProbe> probes = new ConcurrentHashMap<>();

    /** One shard's folders, by the verdicts of their {@link DiskPace}. */
    record Finding(Set<FolderUse> slow, Set<FolderUse> slowForLong, Set<FolderUse> outpaced, Set<FolderUse> matched) {}

    /**
     * @param clockMs a clock that never jumps
     * @param writers returns the threads that write to a data folder
     */
    public SlowDisks(Shards shards, LongSupplier clockMs, Function<Path, DiskWork> writers) {
        this.shards = shards;
        this.copiedBytesMax =
                Runtime.getRuntime().maxMemory() / HEAP_SHARE / shards.all().size();
        this.clockMs = clockMs;
        this.writers = writers;
        this.findings = new AtomicReferenceArray<>(shards.all().size());
        shards.all().forEach(shard -> findings.set(shard.index(), new Finding(Set.of(), Set.of(), Set.of(), Set.of())));
    }

    /** Lets the shards time their disks from now on. */
    public void watch(Partitions partitions) {
        for (Shard shard : shards.all()) {
            shard.sendEvenIfFull(turn -> partitions.wiringOf(shard).writes().reportTo(this));
        }
    }

    /** Lets the replicas in the folders of these files step aside. Call this at intervals, and once more without files. */
    public static void leaveHungFolders(Partitions partitions, List<Path> files) {
        for (Shard shard : partitions.shards()) {
            ShardWiring wiring = partitions.wiringOf(shard);
            shard.sendEvenIfFull(
                    turn -> wiring.paces().noteHung(files, wiring.table().allUnsorted(), turn));
        }
    }

    /** True if each of these log directories has just responded to a probe. The first call only begins the probes. */
    public boolean allRespond(List<Path> dirs, Disk disk) {
        return dirs.stream()
                .filter(dir -> probeOf(dir).respondsWithin(RESPONSE_MS, disk))
                .toList()
                .equals(dirs);
    }

    DiskProbe probeOf(Path dir) {
        return probes.computeIfAbsent(dir, _ -> new DiskProbe(dir, writersOf(dir), clockMs));
    }

    public List<Path> slow() {
        return dirs(Finding::slow);
    }

    /** The folders that have been slow for some seconds, and still are. */
    public List<Path> slowForLong() {
        return dirs(Finding::slowForLong);
    }

    private List<Path> dirs(Function<Finding, Set<FolderUse>> which) {
        return findings()
                .flatMap(finding -> which.apply(finding).stream())
                .map(FolderUse::dir)
                .distinct()
                .sorted()
                .toList();
    }

    boolean isOutpaced(FolderUse use) {
        return findings().anyMatch(finding -> finding.outpaced().contains(use));
    }

    boolean isMatched(FolderUse use) {
        return findings().anyMatch(finding -> finding.matched().contains(use));
    }

    private Stream<Finding> findings() {
        return IntStream.range(0, findings.length()).mapToObj(findings::get);
    }

    /** A shard with a slow disk still waits for it at times, as in a truncation. No I/O loop may wait with it. */
    void found(Shard shard, Finding finding) {
        findings.set(shard.index(), finding);
        shards.admitVisitors(shard, finding.slow().isEmpty());
    }

    /** A shard whose copies exceed this size waits for the disk. */
    long copiedBytesMax() {
        return copiedBytesMax;
    }

    long nowMs() {
        return clockMs.getAsLong();
    }

    DiskWork writersOf(Path dir) {
        return writers.apply(dir);
    }
}
