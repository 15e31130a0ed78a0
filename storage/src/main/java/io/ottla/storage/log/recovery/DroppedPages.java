package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.log.FlushConfig;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The part of a log that a recovery may find in the page cache, although the kernel has failed to write it. No later
 * fsync would bring it to the disk, so the recovery writes it again and forces it.
 *
 * @param fromOffset the first record of that part
 * @param hasSyncFailed true if a failure is known
 */
public record DroppedPages(long fromOffset, boolean hasSyncFailed) {
    public static final DroppedPages NONE = new DroppedPages(Long.MAX_VALUE, false);

    /**
     * A log without flushes may have a gigabyte above its recovery point, and promises nothing for it. So it is written
     * only after a known failure.
     */
    public static DroppedPages above(long recoveryPoint, FlushConfig flushes, boolean hasSyncFailed) {
        return hasSyncFailed || flushes.isAwaited() || flushes.ms() < Long.MAX_VALUE
                ? new DroppedPages(recoveryPoint, hasSyncFailed)
                : NONE;
    }

    /**
     * Comes before a recovery. Takes the old errors of the unflushed files, which would fail their next fsync. The
     * recovery writes their indexes anew, so only snapshots, the list of segments and the topic's id are written here.
     */
    void takeOldErrors(Disk disk, RecoveryRequest request) throws IOException {
        if (request.cleanShutdown() || !hasSyncFailed) {
            return;
        }
        List<String> names = disk.list(request.folder());
        long firstOffset = names.stream()
                .flatMap(name -> SegmentFileName.parse(name).stream())
                .filter(file -> file.stage() == SegmentFileName.Stage.LIVE)
                .filter(file -> file.kind() == SegmentFileName.Kind.LOG && file.baseOffset() <= fromOffset)
                .mapToLong(SegmentFileName::baseOffset)
                .max()
                .orElse(0);
        for (String name : names) {
            Path path = request.folder().resolve(name);
            boolean isFlushed = SegmentFileName.parse(name)
                    .filter(file -> file.baseOffset() < firstOffset)
                    .isPresent();
            if (!isFlushed && disk.stat(path).kind() == Disk.Kind.FILE) {
                boolean isWritten = name.endsWith(".snapshot")
                        || name.equals(SegmentFileName.LIST)
                        || name.equals(PartitionMetadataFile.NAME);
                Fsync.inherited(disk, path, isWritten ? 0 : Long.MAX_VALUE, isWritten);
            }
        }
    }

    /** Comes after a recovery has found the log's end. */
    void writeAgain(Disk disk, RecoveryRequest request, Segments segments, long logEndOffset) throws IOException {
        if (request.cleanShutdown() || fromOffset >= logEndOffset) {
            return;
        }
        int first = Math.max(0, segments.floor(fromOffset));
        for (LogSegment segment : segments.all().subList(first, segments.count())) {
            Path file = request.folder().resolve(SegmentFileName.of(segment.baseOffset(), SegmentFileName.Kind.LOG));
            Fsync.inherited(disk, file, positionIn(segment), hasSyncFailed);
        }
    }

    private int positionIn(LogSegment segment) throws IOException {
        try {
            return fromOffset <= segment.baseOffset() ? 0 : segment.positionOf(fromOffset);
        } catch (CorruptLogException damaged) {
            return 0;
        }
    }
}
