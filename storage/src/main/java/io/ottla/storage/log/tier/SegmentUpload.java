package io.ottla.storage.log.tier;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.segment.CheckedSegment;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentCheck;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The files of a closed segment, for the thread that uploads them. Immutable, and holds nothing open. The files are
 * valid until the log is truncated, and are missing once the segment is deleted or moved.
 */
public final class SegmentUpload {
    /** The batches, the offset index and the transaction index. */
    private static final int OPEN_FILES = 3;

    private final Disk disk;
    private final Path folder;
    private final SegmentFacts facts;
    private final LogPast past;

    /** @param past the log up to the segment's end */
    SegmentUpload(Disk disk, Path folder, SegmentFacts facts, LogPast past) {
        this.disk = disk;
        this.folder = folder;
        this.facts = facts;
        this.past = past;
    }

    /** Opens the file with the batches. The caller closes it. */
    public DiskFile openLog() throws IOException {
        return disk.open(
                folder.resolve(SegmentFileName.of(facts.baseOffset(), SegmentFileName.Kind.LOG)), Disk.Mode.READ);
    }

    /**
     * Reads all batches, and returns their indexes.
     *
     * @throws io.ottla.storage.segment.CorruptLogException when the segment is damaged
     */
    public CheckedSegment check() throws IOException {
        LogSegment view = new LogSegment(FilePool.forOneTask(disk, OPEN_FILES), folder, facts, 0, 0);
        try {
            return CheckedSegment.of(
                    view,
                    new SegmentCheck.Expected(past.endOffset(), past.endOffset(), new LeaderEpochCache(past.epochs())));
        } finally {
            view.close();
        }
    }

    /** The producers at the segment's end, in the format of a snapshot file. */
    public ByteBuffer producerSnapshot() {
        return past.producers().encode();
    }

    /** The epochs from the log's start to the segment's end, in the format of their checkpoint file. */
    public ByteBuffer leaderEpochs() {
        return LeaderEpochCheckpoint.encode(past.epochs());
    }
}
