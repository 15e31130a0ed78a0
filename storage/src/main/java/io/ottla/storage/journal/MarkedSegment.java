package io.ottla.storage.journal;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.segment.PinnedFile;
import java.io.IOException;

/**
 * A segment that relies on the journal, with the descriptor that writes it. A new descriptor might miss that the kernel
 * has dropped pages, and the journal would then overwrite their only copy.
 *
 * @param file the log keeps it open until the mark is released, or the segment is deleted or abandoned
 */
public record MarkedSegment(JournalMark mark, PinnedFile file) {
    /** See {@link JournalMark#forceSegment}. */
    void force(Disk disk) throws IOException {
        if (!file.forceIfOpen()) {
            mark.forceSegment(disk);
        }
    }
}
