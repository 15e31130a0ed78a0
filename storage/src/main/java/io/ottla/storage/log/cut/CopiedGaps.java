package io.ottla.storage.log.cut;

import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.state.LogEpochs;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.MarkFiles;
import java.util.Optional;

/** Keeps the {@link GapSource} of a follower's log, until the log is emptied. Used by the log's thread. */
public final class CopiedGaps {
    private final LogOffsets offsets;
    private final LogEpochs epochs;
    private final MarkFiles markFiles;
    private final LogGuard guard;

    CopiedGaps(LogOffsets offsets, LogEpochs epochs, MarkFiles markFiles, LogGuard guard) {
        this.offsets = offsets;
        this.epochs = epochs;
        this.markFiles = markFiles;
        this.guard = guard;
    }

    /**
     * Empty if the log has copied no gap. Also empty if a later leader's records have taken the place of the source's,
     * as under a broker that does not know the mark.
     */
    public Optional<GapSource> source() {
        return markFiles
                .get()
                .numbers(Mark.GAP_SOURCE)
                .map(numbers -> new GapSource(numbers.get(0), Math.clamp(numbers.get(1), 0, Integer.MAX_VALUE)))
                .filter(source -> epochs.at(Math.min(source.highWatermark(), offsets.logEndOffset()) - 1)
                                .orElse(-1)
                        <= source.leaderEpoch());
    }

    /** The source, while the log still lacks records that may have replaced those in its gaps. */
    public Optional<GapSource> unfinishedSource() {
        return source().filter(source -> offsets.logEndOffset() < source.highWatermark());
    }

    /** Stores the source of a gap. Call it before the batch after the gap is staged. */
    public void note(GapSource source) {
        // A new leader's high watermark may be behind that of the last one.
        long highWatermark = Math.max(
                source.highWatermark(), source().map(GapSource::highWatermark).orElse(0L));
        long epoch = source.leaderEpoch();
        guard.change("marking a gap in", () -> markFiles.store(Mark.GAP_SOURCE, highWatermark, epoch));
    }

    public void forget() {
        guard.change("unmarking the gaps in", () -> markFiles.store(Mark.GAP_SOURCE));
    }
}
