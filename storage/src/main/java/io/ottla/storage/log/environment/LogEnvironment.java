package io.ottla.storage.log.environment;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Preload;
import io.ottla.storage.disk.WrittenRange;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.storage.segment.FilePool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** The resources that all logs of one thread share: open files, memory and disk space. Used by that thread only. */
public final class LogEnvironment {
    private static final long CACHED_BYTES = 1L << 30;

    private final FilePool files;
    private final PendingDeletions deletions;
    private final RandomGenerator random;
    private final SpaceReserve reserve;
    private final StateBudget budget;
    private final AppendMemory appends = new AppendMemory();
    private final CacheClock cacheClock;
    /** The space of the data folders. Each gauge is created when a log first needs it. */
    private final Map<Path, SpaceGauge> gauges = new HashMap<>();

    private Function<Path, Optional<Journal>> journals = logDir -> Optional.empty();
    private Optional<SegmentBin> bin = Optional.empty();
    private DiskJobs jobs;
    private Writebacks writebacks = (partition, range) -> {};
    private long dirtyBytesMax;
    private boolean notesArrivals;
    private Consumer<Preload> preloads = preload -> {};
    private LongSupplier latestExpiryMs = () -> Long.MAX_VALUE;
    private final LastWrites lastWrites = new LastWrites(() -> latestExpiryMs.getAsLong());

    /** Decides when the kernel writes back what logs have appended. */
    @FunctionalInterface
    public interface Writebacks {
        void offer(TopicPartition partition, WrittenRange range);
    }

    /** An environment with defaults for the reserve and the size of the page cache. */
    public LogEnvironment(FilePool files, PendingDeletions deletions, RandomGenerator random) {
        this(files, deletions, random, SpaceReserve.DEFAULT, CACHED_BYTES, StateBudget.unlimited());
    }

    /**
     * @param deletions gets the files that are to be deleted later
     * @param random generates each segment's jitter ({@code segment.jitter.ms})
     * @param reserve how much disk space is kept free of records
     * @param cachedBytes how much data of these logs the kernel can keep in memory
     * @param budget the node's budget for state, such as the producers of these logs
     */
    public LogEnvironment(
            FilePool files,
            PendingDeletions deletions,
            RandomGenerator random,
            SpaceReserve reserve,
            long cachedBytes,
            StateBudget budget) {
        this.budget = budget;
        this.files = files;
        this.deletions = deletions;
        this.random = random;
        this.reserve = reserve;
        this.jobs = new DiskJobs(files.disk(), reserve);
        this.cacheClock = new CacheClock(cachedBytes);
    }

    public FilePool files() {
        return files;
    }

    public PendingDeletions deletions() {
        return deletions;
    }

    /** Removes and returns the deletions whose delay is over, and all on full disks. */
    public List<PendingDeletions.Deletion> takeDueDeletions(long nowMs) {
        List<PendingDeletions.Deletion> due = new ArrayList<>(deletions.takeDue(nowMs));
        due.addAll(deletions.takeEarly(deletion -> gaugeOf(deletion.logDir()).isShort(nowMs)));
        return due;
    }

    public Disk disk() {
        return files.disk();
    }

    public RandomGenerator random() {
        return random;
    }

    public StateBudget budget() {
        return budget;
    }

    /** Keeps the logs from deleting by a later time than {@code latestMs} gives, whatever time they are called with. */
    public void expireBy(LongSupplier latestMs) {
        latestExpiryMs = latestMs;
    }

    /** The time by which records and files are old enough to go. */
    public long expiryMs(long nowMs) {
        return Math.min(nowMs, latestExpiryMs.getAsLong());
    }

    /** Decides if the logs note the arrival of records with old timestamps, so that their age counts from then. */
    public void noteArrivals(boolean notes) {
        notesArrivals = notes;
    }

    public boolean notesArrivals() {
        return notesArrivals;
    }

    /** @param given finds the journal of a data folder by its absolute path */
    public void useJournals(Function<Path, Optional<Journal>> given) {
        journals = given;
    }

    public Optional<Journal> journalOf(Path logDir) {
        return journals.apply(logDir);
    }

    /** Makes the logs share the disks' budgets with those of other threads. */
    public void useJobs(DiskJobs ofNode) {
        jobs = ofNode;
    }

    public DiskJobs jobs() {
        return jobs;
    }

    public AppendMemory appends() {
        return appends;
    }

    public LastWrites lastWrites() {
        return lastWrites;
    }

    public CacheClock cacheClock() {
        return cacheClock;
    }

    public long steadyMs() {
        return jobs.requests().steadyMs();
    }

    public void useWritebacks(Writebacks given) {
        writebacks = given;
    }

    public void limitDirtyBytes(long bytesMax) {
        dirtyBytesMax = bytesMax;
    }

    /** How many bytes of fresh records may wait for their writeback in each log directory. */
    public long dirtyBytesMax() {
        return dirtyBytesMax;
    }

    public Writebacks writebacks() {
        return writebacks;
    }

    /** @param given runs a preload on another thread */
    public void usePreloads(Consumer<Preload> given) {
        preloads = given;
    }

    public void preload(Preload pages) {
        preloads.accept(pages);
    }

    /** Call this before the first log opens. */
    public void useBin(SegmentBin given) {
        bin = Optional.of(given);
    }

    public Optional<SegmentBin> bin() {
        return bin;
    }

    public SpaceGauge gaugeOf(Path logDir) {
        return gauges.computeIfAbsent(logDir, folder -> {
            SpaceGauge gauge = new SpaceGauge(disk(), folder, reserve);
            bin.ifPresent(given -> gauge.tell(given::noteSpace));
            return gauge;
        });
    }
}
