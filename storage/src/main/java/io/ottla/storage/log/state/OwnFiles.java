package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.TierConfig;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Keeps the files in a log's folder that Kafka does not have. None waits for an fsync, because file systems keep the
 * order of changes to names. The first two work on a full disk, where retention could not wait for the data folder's ledger.
 *
 * <p>{@value #LIST} has a line with the base offset and the size of each segment, if there are several. The last one
 * still grows, and is listed with size 0. A start compares the folder with the list. The offsets alone would not show a
 * loss, since compaction leaves gaps, too. The list never names records that the log has removed on purpose: the log
 * takes them off the list first. Each list replaces the last one in one step, so that a kill leaves one of them.
 * A long list is kept as {@link SegmentListChanges}.
 *
 * <p>The empty file {@code log-start-<offset>} marks the start of a tiered log. After a kill, the checkpoint may have an
 * earlier start, and the first segment does not correct it. Deleted records would then count as missing from the bucket.
 *
 * <p>The name of another empty file holds the {@link GapSource}. The {@link FirstSegmentMark} moves with the list.
 */
public final class OwnFiles {
    public static final String LIST = SegmentFileName.LIST;

    private static final String MARK = "log-start-";

    private final LogState log;
    private final FirstSegmentMark firstSegment;
    /** The number of segments when the list was last updated; 0 if segments were taken off it since. */
    private int listedSegments;

    /** The write that lists or marks the present segments; null if there is none. */
    private BackgroundWrite listing;

    /** Null while the list is a plain one. */
    private SegmentListChanges changes;

    private long markedStartOffset;
    private boolean mayBecomeTiered;
    private Optional<GapSource> gapSource;

    OwnFiles(LogState log, RecoveredFiles found) {
        this.log = log;
        this.firstSegment = new FirstSegmentMark(log, found.markedFirstSegment());
        this.listedSegments = found.isListed() ? found.segments().size() : 0;
        this.markedStartOffset = found.markedStartOffset();
        this.gapSource = found.gapSource();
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
        listMeanwhile(List.of());
    }

    /** Lists what a cut at this position of a segment leaves. Call this before the files change. */
    public void beforeCut(long baseOffset, int position) throws IOException {
        listInstead(baseOffset, Long.MAX_VALUE, position > 0 ? OptionalInt.of(0) : OptionalInt.empty());
    }

    /** Lists only what holds both before and after {@code cleaned} replaces the {@code old} segments. */
    public void beforeSwap(List<LogSegment> old, SegmentFacts cleaned) throws IOException {
        int sizeBytes = Math.min(cleaned.sizeBytes(), old.getFirst().sizeBytes());
        listInstead(cleaned.baseOffset(), old.getLast().baseOffset(), OptionalInt.of(sizeBytes));
    }

    /** Lists one segment of this size, or none, in place of those with base offsets from the first to the last. */
    private void listInstead(long firstOffset, long lastOffset, OptionalInt sizeBytes) throws IOException {
        List<String> edit = new ArrayList<>(List.of(SegmentList.removal(firstOffset, lastOffset)));
        sizeBytes.ifPresent(size -> edit.add(SegmentList.line(firstOffset, size)));
        listMeanwhile(edit);
        if (changes != null) {
            changes.noteOutdated(firstOffset, lastOffset);
        }
    }

    /** Writes a list that serves until {@link #afterChange()}. */
    private void listMeanwhile(List<String> edit) throws IOException {
        awaitListing();
        listedSegments = 0;
        if (isLong()) {
            writeOfChanges(edit).run();
            return;
        }
        SegmentList list = SegmentList.empty();
        if (log.health.isRepairable() && log.segments.count() > 1) {
            list = presentList();
            // A truncation may follow.
            list.abortedChecksums().remove(log.segments.active().baseOffset());
            edit.forEach(list::apply);
        }
        writeOf(list).run();
    }

    private void awaitListing() throws IOException {
        if (listing != null) {
            listing.join();
            listing = null;
        }
    }

    /** Leaves a plain list, with the last segment's aborted transactions. */
    public void atClose() throws IOException {
        if (changes != null
                || (log.health.isRepairable() && log.segments.active().facts().abortedEntries() > 0)) {
            awaitListing();
            writeOf(presentList()).run();
        }
    }

    /** Writes the list, if the segments have changed. After a shortage, the log may have none until they change again. */
    public void afterChange() throws IOException {
        if (isListDue()) {
            awaitListing();
            listedSegments = log.segments.count();
            writeOfPresent().run();
        }
    }

    /** Leaves {@link #afterChange()} to another thread. */
    public void afterChange(BackgroundWrite write) {
        if (!isListDue()) {
            return;
        }

        listing = write;
        write.add(writeOfPresent(), () -> {
            listedSegments = listing == write ? log.segments.count() : 0;
            listing = null;
        });
    }

    private SegmentList presentList() {
        SegmentList list = SegmentList.of(log.segments);
        list.leaveOutDoubted(log.health);
        return list;
    }

    private boolean isListDue() {
        return listedSegments != log.segments.count() && log.health.isRepairable();
    }

    /** An unchanged log keeps a plain list, since its stop writes nothing. */
    private boolean isLong() {
        return log.segments.count() >= SegmentListChanges.SEGMENTS_MIN
                && log.health.isRepairable()
                && log.changed()
                && (changes == null || changes.mayGoOn());
    }

    private BackgroundWrite.Step writeOfPresent() {
        return isLong() ? writeOfChanges(List.of()) : writeOf(presentList());
    }

    private BackgroundWrite.Step writeOfChanges(List<String> edit) {
        if (changes == null) {
            changes = new SegmentListChanges(log);
            log.segments.reportTo(changes);
        }
        BackgroundWrite.Step append = changes.prepare(edit);
        long first = firstToMark();
        return () -> {
            firstSegment.moveTo(first);
            append.run();
        };
    }

    private BackgroundWrite.Step writeOf(SegmentList list) {
        boolean hadChanges = changes != null;
        changes = null;
        log.segments.reportTo(null);
        long first = firstToMark();
        return () -> {
            if (firstSegment.exists() || !list.sizes().isEmpty()) {
                firstSegment.moveTo(first);
            }
            SegmentList.write(log.environment.disk(), log.folder, list.lines());
            if (hadChanges) {
                log.environment.disk().delete(log.folder.resolve(SegmentListChanges.NAME));
            }
        };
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
