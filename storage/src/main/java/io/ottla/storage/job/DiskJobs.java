package io.ottla.storage.job;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.SpaceReserve;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The background jobs of a node. It touches no disk before the first job. Any thread may call it. */
public final class DiskJobs {
    private static final double UNLIMITED = 1e18;

    private final Disk disk;
    private final SpaceReserve reserve;
    private final Map<Path, DiskBudget> byFolder = new ConcurrentHashMap<>();
    private final Map<String, DiskBudget> byVolume = new ConcurrentHashMap<>();
    private final Map<JobKind, Double> throttles = new ConcurrentHashMap<>();
    private final Set<DiskJob> open = ConcurrentHashMap.newKeySet();

    public DiskJobs(Disk disk, SpaceReserve reserve) {
        this.disk = disk;
        this.reserve = reserve;
    }

    /** Opens a job in a data folder. It reserves nothing yet. The caller must close it. */
    public DiskJob open(JobKind kind, TopicPartition partition, Path logDir) {
        DiskJob job = new DiskJob(this, budgetOf(logDir), kind, partition, logDir);
        open.add(job);
        return job;
    }

    private DiskBudget budgetOf(Path logDir) {
        if (!byFolder.containsKey(logDir)) {
            // The disk is asked outside of the maps, where one that hangs would hold up other threads.
            byFolder.putIfAbsent(logDir, byVolume.computeIfAbsent(disk.volumeOf(logDir), id -> new DiskBudget()));
        }
        return byFolder.get(logDir);
    }

    /** Limits all jobs of a kind together, on all disks. Without this call, they have no limit. */
    public void throttle(JobKind kind, double bytesPerSecond) {
        throttles.put(kind, Math.clamp(bytesPerSecond, 1, UNLIMITED));
    }

    /** The open jobs, by kind and partition. */
    public List<JobReport> reports() {
        return open.stream()
                .map(DiskJob::report)
                .sorted(Comparator.comparing(JobReport::kind).thenComparing(JobReport::partition))
                .toList();
    }

    /** The pace of all background work is decided here. The running jobs of a kind share its throttle equally. */
    double bytesPerSecondOf(DiskJob job) {
        long sharers = byVolume.values().stream()
                .mapToLong(budget -> budget.runningCount(job.kind()))
                .sum();
        return throttles.getOrDefault(job.kind(), UNLIMITED) / Math.max(1, sharers);
    }

    /** The free room that jobs of a kind may use, whatever is reserved. */
    long freeBytes(JobKind kind, Path logDir) {
        try {
            Disk.Space space = disk.space(logDir);
            return kind.mayUseReserve()
                    ? reserve.roomForCompaction(space)
                    : space.usableBytes() - reserve.bytesOf(space.totalBytes());
        } catch (IOException unknown) {
            // The job's writes will tell.
            return Long.MAX_VALUE;
        }
    }

    void closed(DiskJob job) {
        open.remove(job);
    }
}
