package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.StoredMarks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Corrects the {@link StoredMarks} of a log that may have been compacted without them, as by Kafka. Such a log may lack
 * tombstones anywhere, even above the cleaner's checkpoint, since it may have copied its leader's gaps.
 */
final class MarkRecovery {
    private MarkRecovery() {}

    static StoredMarks recover(Disk disk, FoundLog folder, long logEndOffset) throws IOException {
        StoredMarks found = folder.marks();
        Path path = folder.request().folder();
        OptionalLong cleanedOffset = folder.request().checkpoint().cleanedOffset();
        if (folder.hasOtherReplicas() && !folder.expected().has(ExpectedLog.Kept.COMPACTION_MARKS)) {
            boolean mayHaveGaps = cleanedOffset.isPresent()
                    || folder.request().config().cleanup().compacts();
            if (mayHaveGaps && found.has(Mark.REBUILD)) {
                // A restore over the folder may have brought back the stale segments that the rebuild had replaced.
                Rebuild begun = found.rebuild().orElseThrow();
                // The values that it has brought back stay too, so the log is unfit until their tombstones follow.
                boolean hasBegun = begun.nextOffset() > folder.request().logStartOffset();
                long unfitEndOffset = hasBegun ? begun.fetchedEndOffset() : begun.unfitEndOffset();
                found = found.store(
                        Mark.REBUILD, List.of(0L, begun.fetchedEndOffset(), 0L, unfitEndOffset), disk, path);
            }
            return raise(found.store(Mark.CLEANED, List.of(), disk, path), mayHaveGaps ? logEndOffset : 0, disk, path);
        }
        if (found.has(Mark.REMOVED)) {
            // No ledger tells which broker has last had a log without other replicas.
            return folder.hasOtherReplicas() ? found : raise(found, cleanedOffset.orElse(0), disk, path);
        }
        return cleanedOffset.isEmpty() ? found : found.withUnstored(cleanedOffset.getAsLong());
    }

    private static StoredMarks raise(StoredMarks found, long removedOffset, Disk disk, Path folder) throws IOException {
        if (removedOffset <= found.offset(Mark.REMOVED)) {
            return found;
        }
        try {
            StoredMarks raised = found.store(Mark.REMOVED, List.of(removedOffset), disk, folder);
            disk.forceDirectory(folder);
            return raised;
        } catch (ShortageException full) {
            return found.store(Mark.REMOVED, List.of(), disk, folder).withUnstored(removedOffset);
        }
    }
}
