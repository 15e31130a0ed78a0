package io.ottla.storage.journal;

import io.ottla.storage.disk.ShortageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The segments with entries in a full file of the journal. They must be forced before that file is used again. A thread
 * in the background does that, and the journal's writer joins in if it needs the file sooner.
 */
final class UnforcedSegments {
    private final JournalFolder folder;
    private final Queue<JournalMark> marks;
    private volatile boolean isDone;
    private volatile IOException failure;

    UnforcedSegments(JournalFolder folder, Collection<JournalMark> marks) {
        this.folder = folder;
        this.marks = new ConcurrentLinkedQueue<>(marks);
        this.isDone = marks.isEmpty();
    }

    /** Returns when all are on disk. After a shortage, the next call does the rest. */
    void force() throws IOException {
        for (JournalMark mark = marks.peek(); mark != null && failure == null; mark = marks.peek()) {
            force(mark);
            marks.remove(mark);
        }
        if (failure != null) {
            throw failure;
        }
        if (!isDone) {
            // Deleted logs would come back without the journal's bytes.
            folder.disk().forceDirectory(folder.logDir());
            isDone = true;
        }
    }

    private void force(JournalMark mark) throws ShortageException {
        try {
            if (folder.disk().exists(mark.path())) {
                mark.forceSegment(folder.disk());
            }
        } catch (NoSuchFileException deleted) {
            // The log is deleted, or has forced the segment before a move.
        } catch (ShortageException passing) {
            throw passing;
        } catch (IOException refused) {
            failure = refused;
        }
    }
}
