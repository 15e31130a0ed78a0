package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.state.OffsetMark;
import io.ottla.storage.log.state.StoredMarks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Corrects the {@link StoredMarks} of a log that may have been compacted without them, as by Kafka. Its cleaned offset
 * then bounds what was removed. Without one, the log may be a fresh copy with gaps anywhere.
 */
final class MarkRecovery {
    private MarkRecovery() {}

    static StoredMarks recover(Disk disk, FoundLog folder, long logEndOffset) throws IOException {
        StoredMarks found = folder.marks();
        OptionalLong cleanedOffset = folder.request().checkpoint().cleanedOffset();
        if (folder.hasOtherReplicas() && !folder.expected().has(ExpectedLog.Kept.COMPACTION_MARKS)) {
            long gapsEnd =
                    cleanedOffset.orElse(folder.request().config().cleanup().compacts() ? logEndOffset : 0);
            long copiedGapsEnd =
                    GapSource.in(folder.names()).map(GapSource::highWatermark).orElse(0L);
            if (found.cleaned().isStored()) {
                found.cleaned().delete(disk, folder.request().folder());
            }
            return raise(disk, folder, Math.max(gapsEnd, copiedGapsEnd)).withCleaned(StoredMarks.NONE.cleaned());
        }
        if (found.removed().isStored()) {
            // No ledger tells which broker has last had a log without other replicas.
            return folder.hasOtherReplicas() ? found : raise(disk, folder, cleanedOffset.orElse(0));
        }
        return cleanedOffset.isEmpty()
                ? found
                : found.withRemoved(found.removed().inMemoryAt(cleanedOffset.getAsLong()));
    }

    private static StoredMarks raise(Disk disk, FoundLog folder, long removedOffset) throws IOException {
        StoredMarks found = folder.marks();
        Path path = folder.request().folder();
        if (removedOffset <= found.removed().offset()) {
            return found;
        }
        try {
            OffsetMark raised = found.removed().moveTo(removedOffset, disk, path);
            disk.forceDirectory(path);
            return found.withRemoved(raised);
        } catch (ShortageException full) {
            found.removed().delete(disk, path);
            return found.withRemoved(found.removed().inMemoryAt(removedOffset));
        }
    }
}
