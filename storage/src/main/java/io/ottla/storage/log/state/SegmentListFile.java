package io.ottla.storage.log.state;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.log.state.SegmentList.Entry;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Keeps the {@link SegmentList} of an open log that has other replicas. Belongs to the log's thread.
 *
 * <p>Each change is appended to the file, so a power failure leaves an earlier list. A start can go back to that list,
 * because the file is forced before anything relies on a change:
 *
 * <pre>
 *   change       appended                          forced
 *   roll         before the new segment's records  by the next flush, before the recovery point moves
 *   retention    before the files are renamed      before the .deleted files are deleted
 *   swap         before the old files are renamed  the same, and before a compaction or a repair ends
 *   truncation   before the files are renamed      before the files are renamed, too
 * </pre>
 */
public final class SegmentListFile {
    private final LogFolder folder;
    private final Segments segments;
    private final LogHealth health;
    private final Unflushed unflushed;

    /** Null while the log needs none. */
    private SegmentList list;

    /** The last step of a roll on another thread, which lists the new segment; null if there is none. */
    private BackgroundWrite listing;

    SegmentListFile(LogFolder folder, Segments segments, LogHealth health, Unflushed unflushed, RecoveredFiles found) {
        this.folder = folder;
        this.segments = segments;
        this.health = health;
        this.unflushed = unflushed;
        this.list = found.list().orElse(null);
    }

    /**
     * Lets the other thread list the segment that it creates. If the log changes the list before that thread has come so
     * far, the step is dropped, and {@link #afterWrite} makes up for it. So the log never waits for the rest of the roll.
     */
    public void afterRoll(LogSegment next, BackgroundWrite roll) {
        if (isKept()) {
            List<String> lines = linesOfEnd(Entry.ofSize(segments.active().sizeBytes()));
            lines.add(Entry.GROWING.lineAt(next.baseOffset()));
            listing = new BackgroundWrite();
            listing.add(() -> change(lines, false), () -> {});
            roll.add(listing::run, unflushed::noteSegmentListChanged);
        }
    }

    /** The lines that let the list end as the log does, with this entry for the active segment. */
    private List<String> linesOfEnd(Entry ofActive) {
        int first = list.entries().isEmpty()
                ? 0
                : Math.max(0, segments.floor(list.entries().lastKey()));
        List<String> lines = new ArrayList<>();
        lines.add(SegmentList.removal(segments.get(first).baseOffset(), Long.MAX_VALUE));
        for (LogSegment segment : segments.view().subList(first, segments.count())) {
            Entry entry = segment == segments.active() ? ofActive : Entry.ofSize(segment.sizeBytes());
            lines.addAll(SegmentList.linesOf(segment.facts(), entry));
        }
        return lines;
    }

    /** Takes off the segments that the log has removed at its start or its end. Call this before their files change. */
    public void beforeDeletion() throws IOException {
        if (!isKept()) {
            return;
        }
        if (list.entries().firstKey() == segments.first().baseOffset() && endsElsewhere()) {
            change(linesOfEnd(Entry.GROWING), true);
        } else {
            append(List.of(SegmentList.removal(0, segments.first().baseOffset() - 1)));
        }
    }

    /** Lets the list end as the log does. A log that has begun anew thus gets its list. The caller forces the file. */
    public void listEnd() throws IOException {
        if (isKept() && (!list.isStored() || endsElsewhere())) {
            change(linesOfEnd(Entry.GROWING), false);
        }
    }

    /** Adds the fsync of the file to a truncation. */
    public void forceIn(TruncationSteps steps) {
        if (isKept()) {
            steps.sync(() -> Fsync.ifPresent(folder.disk(), folder.resolve(SegmentFileName.LIST)));
        }
    }

    /** Deletes the list of a log that has removed all its segments. Call this before their files change. */
    public void delete() throws IOException {
        if (isKept()) {
            list = null;
            folder.disk().delete(folder.resolve(SegmentFileName.LIST));
        }
    }

    private boolean endsElsewhere() {
        return list.entries().lastKey() != segments.active().baseOffset();
    }

    /**
     * Lists a segment in the place of all others from its base offset up to {@code nextBaseOffset}.
     *
     * @param endOffset the offset after its last batch
     */
    public void beforeSwap(SegmentFacts written, long endOffset, long nextBaseOffset) throws IOException {
        if (isKept()) {
            List<String> lines =
                    new ArrayList<>(List.of(SegmentList.removal(written.baseOffset(), nextBaseOffset - 1)));
            lines.addAll(SegmentList.linesOf(written, new Entry(written.sizeBytes(), endOffset)));
            append(lines);
        }
    }

    /** Lists an empty segment that stands for lost records. Call this before its files are created. */
    public void beforePlaceholder(long baseOffset) throws IOException {
        if (isKept()) {
            append(List.of(Entry.LOST.lineAt(baseOffset)));
        }
    }

    /** Lists a new segment, or writes a list that is overdue after a move or a shortage. Usually costs a few comparisons. */
    public void afterWrite() throws IOException {
        boolean isNeeded =
                list != null || segments.count() > 1 || segments.first().baseOffset() > 0;
        if (!isNeeded || !isKept()) {
            return;
        }
        if (!list.isStored() || endsElsewhere()) {
            append(linesOfEnd(Entry.GROWING));
            unflushed.noteNamesChanged();
        }
        Invariant.check(
                list.entries().size() >= segments.count(),
                "the list has all segments of the log",
                list.entries().size(),
                segments.count());
    }

    /** Leaves the list in one piece, which earlier releases can read, with the checksum of the last transaction index. */
    public void atClose() throws IOException {
        if (!isKept()) {
            return;
        }
        for (LogSegment segment : segments.view()) {
            Entry entry = list.entries().get(segment.baseOffset());
            Invariant.check(entry != null, "each segment is listed", segment.facts());
            if (entry.equals(Entry.UNVERIFIED) && !health.mayLackRecords()) {
                list.entries().put(segment.baseOffset(), Entry.ofSize(segment.sizeBytes()));
            }
        }
        list.apply(linesOfEnd(Entry.GROWING));
        list.writeWhole(folder.disk(), folder.path(), false);
        unflushed.noteSegmentListChanged();
    }

    /**
     * True if a closed segment may be shorter than it was, or lost segments may follow it before {@code nextBaseOffset}. False
     * for a log without a list.
     */
    public boolean mayLackEnd(SegmentFacts segment, long nextBaseOffset) {
        if (!isKept()) {
            return false;
        }
        SortedMap<Long, Entry> listed = list.entries().subMap(segment.baseOffset(), nextBaseOffset);
        return listed.size() != 1 || listed.firstEntry().getValue().sizeBytes() != segment.sizeBytes();
    }

    /** Forces the file on this thread. */
    public void force() throws IOException {
        if (segments.count() > 0 && isKept()) {
            change(List.of(), true);
        }
    }

    /** True if the log keeps a list. Takes the list back from another thread, or begins it with the present segments. */
    private boolean isKept() {
        if (listing != null) {
            listing.cancel();
            listing = null;
        }
        if (list == null && health.isRepairable() && segments.count() > 0) {
            list = new SegmentList();
            list.noteComplete();
            list.apply(linesOfEnd(Entry.GROWING));
        }
        return list != null;
    }

    private void append(List<String> lines) throws IOException {
        change(lines, false);
        unflushed.noteSegmentListChanged();
    }

    /** May run on another thread. */
    private void change(List<String> lines, boolean forces) throws IOException {
        list.change(lines, folder.disk(), folder.path(), forces);
    }
}
