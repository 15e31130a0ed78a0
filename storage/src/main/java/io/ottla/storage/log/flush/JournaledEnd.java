package io.ottla.storage.log.flush;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.journal.JournalEntry;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.journal.MarkedSegment;
import io.ottla.storage.log.state.LogFolder;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.AwaitedSegment;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.PinnedFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The part of a log that relies on the journal. Belongs to the log's thread.
 *
 * <pre>
 *   unmarked ──a flush of the whole log creates a mark──► marked: flushes may go to the journal
 *   marked ──the first flush after a roll, a truncation or the close forces the segment──► unmarked
 * </pre>
 */
final class JournaledEnd {
    private static final int UNMARKED = -1;

    private final LogFolder folder;
    private final Segments segments;
    private final RandomGenerator random;
    private final Journal journal;

    /** The marks whose files may exist. Only the last one can be in use. */
    private final List<Mark> marks = new ArrayList<>(1);

    /** The durable bytes of the marked segment. */
    private int position = UNMARKED;

    /** The position once the running flush is done. */
    private int nextPosition;

    /** The new mark of a flush that is not done. It has no entries, so the next try can use it. */
    private Optional<Mark> pending = Optional.empty();

    /** @param kept its file stays open while it has a mark */
    record Mark(AwaitedSegment kept, MarkedSegment inJournal) {
        boolean isOf(PinnedFile file) {
            return inJournal.file().equals(file);
        }
    }

    /** The marks that a flush removes and creates, before it forces the log's folder. */
    record Change(Journal journal, List<Mark> removed, Optional<Mark> created) {
        /** Returns false if a shortage has prevented the new mark. The records are on disk all the same. */
        boolean apply(Disk disk) throws IOException {
            for (Mark mark : removed) {
                journal.release(mark.inJournal());
            }
            try {
                if (created.isPresent()) {
                    journal.create();
                    created.get().inJournal().mark().create(disk);
                }
                return true;
            } catch (ShortageException passing) {
                return false;
            }
        }
    }

    JournaledEnd(LogFolder folder, Segments segments, RandomGenerator random, Journal journal) {
        this.folder = folder;
        this.segments = segments;
        this.random = random;
        this.journal = journal;
    }

    Journal journal() {
        return journal;
    }

    /**
     * Begins a flush. Empty if the marks stay as they are.
     *
     * @param isAwaited true if it has the whole log, and more such flushes will follow
     */
    Optional<Change> begin(boolean isAwaited) {
        LogSegment active = segments.active();
        AwaitedSegment kept = new AwaitedSegment(active);
        Optional<PinnedFile> file = isAwaited && active.sizeBytes() > 0 ? kept.keepOpen() : Optional.empty();
        boolean isWanted = file.isPresent();
        nextPosition = isWanted ? active.sizeBytes() : UNMARKED;
        if (isWanted ? position != UNMARKED && marks.getLast().isOf(file.get()) : marks.isEmpty()) {
            return Optional.empty();
        }
        position = UNMARKED;
        pending = pending.filter(mark -> isWanted && mark.isOf(file.get()));
        pending.ifPresent(marks::remove);
        List<Mark> removed = List.copyOf(marks);
        if (isWanted && pending.isEmpty()) {
            long id = random.nextLong();
            JournalMark mark = new JournalMark(folder.path(), active.baseOffset(), id);
            pending = Optional.of(new Mark(kept, new MarkedSegment(mark, file.get())));
        }
        pending.ifPresent(marks::add);
        return Optional.of(new Change(journal, removed, pending));
    }

    /** The new bytes of the flush that has just begun, if the journal can take them. */
    Optional<JournalEntry> entry() {
        return position != UNMARKED && nextPosition - position <= JournalEntry.BYTES_MAX
                ? Optional.of(new JournalEntry(marks.getLast().inJournal(), position, nextPosition - position))
                : Optional.empty();
    }

    /** Ends a flush that is done. */
    void complete(Optional<Change> change, boolean hasMark) {
        change.ifPresent(applied -> applied.removed().forEach(this::forget));
        pending = Optional.empty();
        position = hasMark ? nextPosition : UNMARKED;
    }

    private void forget(Mark removed) {
        marks.remove(removed);
        if (marks.stream().noneMatch(mark -> mark.kept().equals(removed.kept()))) {
            removed.kept().letClose();
        }
    }

    /** Frees the segments up to this base offset from the journal, so that their bytes may change. */
    void leave(long baseOffset, FileSteps steps) throws IOException {
        if (marks.stream().anyMatch(mark -> mark.kept().segment().baseOffset() <= baseOffset)) {
            position = UNMARKED;
            nextPosition = UNMARKED;
            // They stay in the list, since a running flush may still create the last one.
            List<Mark> released = List.copyOf(marks);
            steps.sync(() -> {
                for (Mark mark : released) {
                    journal.release(mark.inJournal());
                }
                folder.forceNames();
            });
        }
    }
}
