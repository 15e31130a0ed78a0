package io.ottla.storage.log.state;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.TierConfig;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Keeps the files in a log's folder that Kafka does not have. None needs an fsync, because file systems keep the
 * order of changes to names. The first two work on a full disk, where retention could not wait for the data folder's ledger.
 *
 * <p>{@value #LIST} has a line with the base offset and the size of each segment, if there are several. The last one
 * still grows, and is listed with size 0. A start compares the folder with the list. The offsets alone would not show a
 * loss, since compaction leaves gaps, too. The list never names records that the log has removed on purpose: the log
 * takes them off the list first. Each list replaces the last one in one step, so that a kill leaves one of them.
 *
 * <p>The empty file {@code log-start-<offset>} marks the start of a tiered log. After a kill, the checkpoint may have an
 * earlier start, and the first segment does not correct it. Deleted records would then count as missing from the bucket.
 *
 * <p>The name of another empty file holds the {@link GapSource}. The {@link FirstSegmentMark} moves with the list.
 */
public final class OwnFiles {
    public static final String LIST = "segment-list";

    private static final String NEXT_LIST = LIST + ".tmp";
    private static final String ABORTED = "aborted";
    private static final String MARK = "log-start-";

    private final LogState log;
    private final FirstSegmentMark firstSegment;
    /** The number of segments when the list was last updated; 0 if segments were taken off it since. */
    private int listedSegments;

    /** The write that lists or marks the present segments; null if there is none. */
    private BackgroundWrite listing;

    private long markedStartOffset;
    private boolean mayBecomeTiered;
    private Optional<GapSource> gapSource;

    /**
     * @param sizes by base offset
     * @param abortedChecksums those of the transaction indexes, by base offset, in lines that end with {@value #ABORTED}.
     *     A log with one segment has these lines too. The last segment's checksum holds only after a clean stop
     */
    public record SegmentList(NavigableMap<Long, Integer> sizes, Map<Long, Integer> abortedChecksums) {
        /** The listed size of a lost segment. No segment with a batch is that short. */
        private static final int LOST_BYTES = 1;

        static SegmentList empty() {
            return new SegmentList(new TreeMap<>(), new TreeMap<>());
        }

        static SegmentList of(Segments segments) {
            SegmentList list = empty();
            for (LogSegment segment : segments.all()) {
                SegmentFacts facts = segment.facts();
                if (segments.count() > 1) {
                    list.sizes.put(facts.baseOffset(), segment == segments.active() ? 0 : segment.sizeBytes());
                }
                if (facts.abortedEntries() > 0) {
                    list.abortedChecksums.put(facts.baseOffset(), facts.abortedChecksum());
                }
            }
            return list;
        }

        /** Takes off the segments with base offsets from the first to the last. */
        private void remove(long firstOffset, long lastOffset) {
            sizes.subMap(firstOffset, true, lastOffset, true).clear();
            abortedChecksums.keySet().removeIf(offset -> offset >= firstOffset && offset <= lastOffset);
        }

        /**
         * Lists a lost segment, before an empty one takes its place. If the broker ends before the ledger has the
         * damage, the next start finds that segment too short.
         */
        public void storeLost(long baseOffset, Disk disk, Path folder) throws IOException {
            if (sizes.getOrDefault(baseOffset, 0) == LOST_BYTES) {
                return;
            }
            sizes.put(baseOffset, LOST_BYTES);
            store(disk, folder);
        }

        private void keepOnlyLost(List<String> names) {
            abortedChecksums.clear();
            sizes.values().removeIf(sizeBytes -> sizeBytes != LOST_BYTES);
            sizes.keySet().removeIf(offset -> !names.contains(SegmentFileName.of(offset, SegmentFileName.Kind.LOG)));
        }

        private void store(Disk disk, Path folder) throws IOException {
            try {
                AtomicFile.replace(disk, folder.resolve(LIST), SealedText.format(lines()));
            } catch (ShortageException shortage) {
                overwriteList(disk, folder.resolve(LIST), SealedText.format(lines()));
            }
        }

        private List<String> lines() {
            List<String> lines = new ArrayList<>();
            sizes.forEach((baseOffset, sizeBytes) -> lines.add(baseOffset + " " + sizeBytes));
            abortedChecksums.forEach((baseOffset, checksum) -> lines.add(baseOffset + " " + checksum + " " + ABORTED));
            return lines;
        }

        public boolean isEmpty() {
            return sizes.isEmpty() && abortedChecksums.isEmpty();
        }

        public boolean isUpToDate(Segments segments) {
            SegmentList due = of(segments);
            return sizes.equals(due.sizes) && abortedChecksums.equals(due.abortedChecksums);
        }
    }

    OwnFiles(LogState log, RecoveredFiles found) {
        this.log = log;
        this.firstSegment = new FirstSegmentMark(log, found.markedFirstSegment());
        this.listedSegments = found.isListed() ? found.segments().size() : 0;
        this.markedStartOffset = found.markedStartOffset();
        this.gapSource = found.gapSource();
    }

    /**
     * Reads the list in a folder with these files. The result is empty if the list is missing or damaged.
     *
     * @param isKept false if another broker, such as Kafka, may have changed the log since. The list then keeps
     *     only the losses that an interrupted start has found
     */
    public static SegmentList takeList(Disk disk, Path folder, List<String> names, boolean isKept) throws IOException {
        SegmentList list = SegmentList.empty();
        if (names.contains(LIST)) {
            for (List<String> words : AtomicFile.read(disk, folder.resolve(LIST))
                    .flatMap(SealedText::parse)
                    .orElse(List.of())) {
                Map<Long, Integer> values = words.getLast().equals(ABORTED) ? list.abortedChecksums : list.sizes;
                values.put(Long.parseLong(words.get(0)), Integer.parseInt(words.get(1)));
            }
            if (!isKept && !list.isEmpty()) {
                list.keepOnlyLost(names);
                list.store(disk, folder);
            }
        }
        return list;
    }

    /** The marked start in a folder with these files; 0 if there is none. */
    public static long markedStartIn(List<String> names) {
        for (String name : names) {
            if (name.startsWith(MARK) && name.matches(MARK + "\\d{1,18}")) {
                return Long.parseLong(name.substring(MARK.length()));
            }
        }
        return 0;
    }

    public void expectTiering() {
        mayBecomeTiered = true;
    }

    /** Marks the first segment before a second one exists. The list follows with the next write. */
    public void beforeRoll() throws IOException {
        awaitListing();
        firstSegment.moveTo(firstToMark());
    }

    /** Leaves {@link #beforeRoll()} to another thread. */
    public void beforeRoll(BackgroundWrite write) {
        long first = firstToMark();
        if (first != FirstSegmentMark.NONE && !firstSegment.exists()) {
            listing = write;
            write.add(() -> firstSegment.moveTo(first), () -> listing = null);
        }
    }

    private long firstToMark() {
        boolean isDue = log.health.isRepairable() && log.segments.count() > 0;
        return isDue ? log.segments.first().baseOffset() : FirstSegmentMark.NONE;
    }

    /** Lists the segments that remain. Call this before the files of removed segments are deleted. */
    public void beforeRemoval() throws IOException {
        listMeanwhile(list -> {});
    }

    /** Lists what a cut at this position of a segment leaves. Call this before the files change. */
    public void beforeCut(long baseOffset, int position) throws IOException {
        listMeanwhile(list -> {
            list.remove(baseOffset, Long.MAX_VALUE);
            if (position > 0) {
                list.sizes.put(baseOffset, 0);
            }
        });
    }

    /** Lists only what holds both before and after {@code cleaned} replaces the {@code old} segments. */
    public void beforeSwap(List<LogSegment> old, SegmentFacts cleaned) throws IOException {
        listMeanwhile(list -> {
            list.remove(cleaned.baseOffset(), old.getLast().baseOffset());
            list.sizes.put(
                    cleaned.baseOffset(),
                    Math.min(cleaned.sizeBytes(), old.getFirst().sizeBytes()));
        });
    }

    /** Writes a list that serves until {@link #afterChange()}. */
    private void listMeanwhile(Consumer<SegmentList> change) throws IOException {
        awaitListing();
        listedSegments = 0;
        SegmentList list = SegmentList.empty();
        if (log.health.isRepairable() && log.segments.count() > 1) {
            list = presentList();
            // A truncation may follow.
            list.abortedChecksums.remove(log.segments.active().baseOffset());
            change.accept(list);
        }
        writeList(list, firstToMark());
    }

    private void awaitListing() throws IOException {
        if (listing != null) {
            listing.join();
            listing = null;
        }
    }

    /** Adds the last segment's aborted transactions to the list. */
    public void atClose() throws IOException {
        if (log.segments.active().facts().abortedEntries() > 0) {
            listedSegments = 0;
            afterChange();
        }
    }

    /** Writes the list, if the segments have changed. After a shortage, the log may have none until they change again. */
    public void afterChange() throws IOException {
        if (isListDue()) {
            awaitListing();
            listedSegments = log.segments.count();
            writeList(presentList(), firstToMark());
        }
    }

    /** Leaves {@link #afterChange()} to another thread. */
    public void afterChange(BackgroundWrite write) {
        if (!isListDue()) {
            return;
        }
        SegmentList list = presentList();
        long first = firstToMark();
        listing = write;
        write.add(() -> writeList(list, first), () -> {
            listedSegments = listing == write ? log.segments.count() : 0;
            listing = null;
        });
    }

    /** Leaves out the segment after each gap in doubt, so that the next start doubts it again. */
    private SegmentList presentList() {
        SegmentList list = SegmentList.of(log.segments);
        log.health.doubtedGaps().forEach(gap -> list.sizes.remove(gap.toOffset()));
        return list;
    }

    private boolean isListDue() {
        return listedSegments != log.segments.count() && log.health.isRepairable();
    }

    private void writeList(SegmentList list, long first) throws IOException {
        if (firstSegment.exists() || !list.sizes.isEmpty()) {
            firstSegment.moveTo(first);
        }
        List<String> lines = list.lines();
        Disk disk = log.environment.disk();
        Path path = log.folder.resolve(LIST);
        if (lines.isEmpty()) {
            disk.delete(path);
            return;
        }
        Path next = log.folder.resolve(NEXT_LIST);
        try {
            // A kill may have left a longer one.
            disk.delete(next);
            try (DiskFile file = disk.open(next, Disk.Mode.CREATE)) {
                file.write(0, SealedText.format(lines));
            }
            disk.rename(next, path);
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            disk.delete(next);
            overwriteList(disk, path, SealedText.format(lines));
        }
    }

    /** Uses the room of the last list. Without the fsync, a power failure could bring that one back. */
    private static void overwriteList(Disk disk, Path path, ByteBuffer text) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.WRITE)) {
            int sizeBytes = text.remaining();
            file.write(0, text);
            file.truncate(sizeBytes);
            file.force();
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            disk.delete(path);
        }
    }

    /** Marks the start of a log that is, was or may become tiered. After a shortage, the next call tries again. */
    public void markStart() throws IOException {
        TierConfig tier = log.config().tier();
        if (markedStartOffset == log.logStartOffset()
                || !(tier.isEnabled() || tier.deletesOnDisable() || mayBecomeTiered || markedStartOffset > 0)) {
            return;
        }
        Disk disk = log.environment.disk();
        Path former = log.folder.resolve(MARK + markedStartOffset);
        try {
            moveMark(disk, former, log.folder.resolve(MARK + log.logStartOffset()));
            markedStartOffset = log.logStartOffset();
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            // A mark that is too high would delete records.
            if (markedStartOffset > log.logStartOffset()) {
                disk.delete(former);
            }
        }
    }

    public Optional<GapSource> gapSource() {
        return gapSource;
    }

    public void markGapSource(GapSource source) throws IOException {
        try {
            moveMark(
                    log.environment.disk(),
                    log.folder.resolve(gapSource.orElse(source).fileName()),
                    log.folder.resolve(source.fileName()));
        } catch (NoSuchFileException deleted) {
            // The folder of a deleted topic may be gone before its log is closed.
            return;
        }
        gapSource = Optional.of(source);
        log.noteNamesChanged();
    }

    public void forgetGapSource() throws IOException {
        if (gapSource.isPresent()) {
            log.environment.disk().delete(log.folder.resolve(gapSource.get().fileName()));
            gapSource = Optional.empty();
            log.noteNamesChanged();
        }
    }

    static void moveMark(Disk disk, Path former, Path mark) throws IOException {
        if (disk.exists(former)) {
            disk.rename(former, mark);
        } else {
            disk.open(mark, Disk.Mode.CREATE).close();
        }
    }
}
