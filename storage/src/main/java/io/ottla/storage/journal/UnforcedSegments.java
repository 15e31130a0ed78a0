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
    private final Queue<MarkedSegment> segments;
    private volatile boolean isDone;
    private volatile IOException failure;

    UnforcedSegments(JournalFolder folder, Collection<MarkedSegment> segments) {
        this.folder = folder;
        this.segments = new ConcurrentLinkedQueue<>(segments);
        this.isDone = segments.isEmpty();
    }

    /** Returns when all are on disk. After a shortage, the next call does the rest. */
    void force() throws IOException {
        for (MarkedSegment segment = segments.peek(); segment != null && failure == null; segment = segments.peek()) {
            force(segment);
            segments.remove(segment);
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

    private void force(MarkedSegment segment) throws ShortageException {
        try {
            if (folder.disk().exists(segment.mark().path())) {
                segment.force(folder.disk());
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
