package io.ottla.storage.log.read;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.state.LogFolder;
import io.ottla.storage.segment.BatchPlace;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentCheck;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the batches of a slice whose records are in memory, since a byte may change there too. It only tells if the
 * slice may be sent. A {@link ColdRead} then finds the extent of the damage. Used once.
 */
public final class SliceCheck {
    /** The log's thread checks this much in less time than it takes to wake another thread. */
    private static final int SHORT_BYTES_MAX = 64 << 10;

    /** The segment's log file and its offset index. */
    private static final int OPEN_FILES = 2;

    private static final Logger LOG = LoggerFactory.getLogger(SliceCheck.class);

    private final Disk disk;
    private final Path folder;
    private final LogSegment segment;
    private final SegmentFacts facts;
    private final SegmentCheck.Expected expected;
    private final long fromOffset;
    private final LogSlice slice;
    private final boolean isShort;
    private boolean foundDamage;

    SliceCheck(LogFolder folder, LogSegment segment, SegmentCheck.Expected expected, long startOffset, LogSlice slice) {
        this.disk = folder.disk();
        this.folder = folder.path();
        this.segment = segment;
        this.facts = segment.facts();
        this.expected = expected;
        this.fromOffset = Math.max(startOffset, segment.baseOffset());
        this.slice = slice;
        // A check reads whole blocks, and the batch after the slice.
        this.isShort = segment.sizeBytes() - slice.position() <= SHORT_BYTES_MAX;
    }

    public long fromOffset() {
        return fromOffset;
    }

    public int bytes() {
        return slice.sizeInBytes();
    }

    public boolean isShort() {
        return isShort;
    }

    /** Runs the check on the log's thread. */
    public void runHere() {
        check(segment);
    }

    /** Runs the check on another thread, which opens the files for itself. */
    public void runElsewhere() {
        LogSegment view = new LogSegment(FilePool.forOneTask(disk, OPEN_FILES), folder, facts, 0, 0);
        try {
            check(view);
        } finally {
            view.close();
        }
    }

    private void check(LogSegment view) {
        long end = slice.position() + slice.sizeInBytes();
        try {
            Optional<BatchPlace> first = view.find(fromOffset);
            if (first.isPresent()) {
                SegmentCheck.Result result = new SegmentCheck(view, expected).run(fromOffset, first.get(), 0, end);
                foundDamage = result.damage().isPresent() && result.endPosition() < end;
            }
        } catch (CorruptLogException _) {
            foundDamage = true;
        } catch (IOException refused) {
            // The slice keeps its file open, even if the segment is deleted or no other file can be opened.
            LOG.debug("Could not check records in {}", folder, refused);
        }
    }

    /** A compaction or a truncation during the check may look like damage too. */
    public boolean foundDamage() {
        return foundDamage;
    }
}
