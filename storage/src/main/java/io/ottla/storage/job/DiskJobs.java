package io.ottla.storage.job;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.SpaceReserve;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/** The background jobs of a node. It touches no disk before the first job. Any thread may call it. */
public final class DiskJobs {
    private static final double UNLIMITED = 1e18;
    private static final int VOLUME_PER_SHORT_ROOM = 10;

    private final Disk disk;
    private final SpaceReserve reserve;
    private final FreshRequests requests = new FreshRequests();
    private final AtomicReference<Map<Path, DiskBudget>> byFolder = new AtomicReference<>(Map.of());
    private final AtomicReference<Map<JobKind, Double>> throttles = new AtomicReference<>(Map.of());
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

    public FreshRequests requests() {
        return requests;
    }

    /** The pace of a data folder's disk, for work that needs no room and no report. Jobs keep to it by themselves. */
    public DiskShare shareOf(Path logDir) {
        return budgetOf(logDir).share();
    }

    /** The log directories whose pace holds work back, with their limits in bytes a second. */
    public SortedMap<Path, Long> limitsThatHold() {
        SortedMap<Path, Long> limits = new TreeMap<>();
        byFolder.get()
                .forEach((dir, budget) -> budget.share().limitThatHolds().ifPresent(limit -> limits.put(dir, limit)));
        return limits;
    }

    private DiskBudget budgetOf(Path logDir) {
        DiskBudget known = byFolder.get().get(logDir);
        if (known != null) {
            return known;
        }
        String volume = disk.volumeOf(logDir);
        return byFolder.updateAndGet(all -> with(
                        all,
                        logDir,
                        all.values().stream()
                                .filter(budget -> budget.volume().equals(volume))
                                .findAny()
                                .orElseGet(() ->
                                        new DiskBudget(volume, requests.newShare(), new ConcurrentLinkedQueue<>()))))
                .get(logDir);
    }

    private static <K, V> Map<K, V> with(Map<K, V> image, K key, V value) {
        Map<K, V> next = new HashMap<>(image);
        next.put(key, value);
        return Map.copyOf(next);
    }

    /** Limits all jobs of a kind together, on all disks. They also keep to the pace of their disks. */
    public void throttle(JobKind kind, double bytesPerSecond) {
        throttles.updateAndGet(all -> with(all, kind, Math.clamp(bytesPerSecond, 1, UNLIMITED)));
    }

    /** The open jobs, by kind and partition. */
    public List<JobReport> reports() {
        return open.stream()
                .map(DiskJob::report)
                .sorted(Comparator.comparing(JobReport::kind).thenComparing(JobReport::partition))
                .toList();
    }

    /** The running jobs of a kind share its throttle equally. */
    double bytesPerSecondOf(DiskJob job) {
        long sharers = byFolder.get().values().stream()
                .distinct()
                .mapToLong(budget -> budget.runningCount(job.kind()))
                .sum();
        return throttles.get().getOrDefault(job.kind(), UNLIMITED) / Math.max(1, sharers);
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

    /** True if the reserve and the open jobs leave less than a tenth of a data folder's disk. Asks the disk. */
    public boolean isShortOfRoom(Path logDir) {
        DiskBudget budget = budgetOf(logDir);
        long wantedBytes =
                open.stream().mapToLong(job -> job.wantedBytesOn(budget)).sum();
        try {
            Disk.Space space = disk.space(logDir);
            return space.usableBytes() - reserve.bytesOf(space.totalBytes()) - wantedBytes
                    < space.totalBytes() / VOLUME_PER_SHORT_ROOM;
        } catch (IOException unknown) {
            return true;
        }
    }

    void closed(DiskJob job) {
        open.remove(job);
    }
}
