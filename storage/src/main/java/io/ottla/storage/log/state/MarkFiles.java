package io.ottla.storage.log.state;

import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.TierConfig;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.retention.Arrivals;
import java.io.IOException;
import java.util.List;

/** Keeps the {@link Mark}s of an open log. Belongs to the log's thread. */
public final class MarkFiles {
    private final LogFolder folder;
    private final LiveConfig liveConfig;
    private final LogOffsets offsets;
    private final ProducerStateTable producers;
    private final Unflushed unflushed;
    private StoredMarks marks;
    private boolean mayBecomeTiered;

    MarkFiles(
            LogFolder folder,
            LiveConfig liveConfig,
            LogOffsets offsets,
            ProducerStateTable producers,
            Unflushed unflushed,
            StoredMarks found) {
        this.folder = folder;
        this.liveConfig = liveConfig;
        this.offsets = offsets;
        this.producers = producers;
        this.unflushed = unflushed;
        this.marks = found;
    }

    public StoredMarks get() {
        return marks;
    }

    /** Without numbers, deletes the mark. */
    public void store(Mark mark, Long... numbers) throws IOException {
        StoredMarks before = marks;
        marks = before.store(mark, List.of(numbers), folder.disk(), folder.path());
        if (!marks.equals(before)) {
            unflushed.noteNamesChanged();
        }
    }

    public void store(Rebuild progress) throws IOException {
        store(
                Mark.REBUILD,
                progress.nextOffset(),
                progress.fetchedEndOffset(),
                progress.cleanedOffset(),
                progress.unfitEndOffset());
    }

    /** Also drops the steps of deleted records. The manifests have those of uploaded segments. */
    public void store(Arrivals arrivals) throws IOException {
        if (!arrivals.equals(marks.arrivals())) {
            marks = marks.store(arrivals.from(offsets.localStartOffset()).thinnedOut(), folder.disk(), folder.path());
            producers.useArrivals(marks.arrivals());
            unflushed.noteNamesChanged();
        }
    }

    /** Notes the removed offset of a log that has no file for it. */
    public void noteUnstored(long removedOffset) {
        marks = marks.withUnstored(removedOffset);
    }

    public void expectTiering() {
        mayBecomeTiered = true;
    }

    /** Marks the start of a log that is, was or may become tiered. After a shortage, the next call tries again. */
    public void markStart() throws IOException {
        TierConfig tier = liveConfig.get().tier();
        long markedOffset = marks.offset(Mark.LOG_START);
        if (markedOffset == offsets.logStartOffset()
                || !(tier.isEnabled() || tier.deletesOnDisable() || mayBecomeTiered || markedOffset > 0)) {
            return;
        }
        try {
            marks = marks.store(Mark.LOG_START, List.of(offsets.logStartOffset()), folder.disk(), folder.path());
        } catch (ShortageException full) {
            // A mark that is too high would delete records.
            if (markedOffset > offsets.logStartOffset()) {
                store(Mark.LOG_START);
            }
        }
    }
}
