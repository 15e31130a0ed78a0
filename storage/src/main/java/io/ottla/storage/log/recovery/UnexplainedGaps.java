package io.ottla.storage.log.recovery;

import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the {@linkplain LogHealth#doubtedGaps gaps in doubt} of a log that was never compacted. */
final class UnexplainedGaps {
    private UnexplainedGaps() {}

    /** Reads the last batches of each closed segment that the list of segments lacks. Usually it has them all. */
    static List<OffsetRange> in(FolderFacts folder, Segments segments, LogHealth health) throws IOException {
        RecoveryRequest request = folder.request();
        if (!folder.hasOtherReplicas()
                || request.config().cleanup().compacts()
                || request.checkpoint().cleanedOffset().isPresent()) {
            return List.of();
        }
        List<OffsetRange> gaps = new ArrayList<>();
        for (int i = 0; i < segments.count() - 1; i++) {
            LogSegment segment = segments.get(i);
            long next = segments.get(i + 1).baseOffset();
            boolean isListed = folder.list().sizes().containsKey(segment.baseOffset())
                    && folder.list().sizes().containsKey(next);
            long end = isListed ? next : endOf(segment, next);
            if (end < next && health.damage().stream().noneMatch(range -> range.contains(next - 1))) {
                gaps.add(new OffsetRange(end, next));
            }
        }
        return gaps;
    }

    private static long endOf(LogSegment segment, long nextBaseOffset) throws IOException {
        try {
            return segment.readNextOffset();
        } catch (CorruptLogException damaged) {
            // Each read of the segment's end finds this damage.
            return nextBaseOffset;
        }
    }
}
