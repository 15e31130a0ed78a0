package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.TierConfig;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Keeps two empty files in a log's folder, whose names hold a fact. Neither waits for an fsync, because file systems keep
 * the order of changes to names. Belongs to the log's thread.
 *
 * <p>{@code log-start-<offset>} marks the start of a tiered log. After a kill, the checkpoint may have an earlier start,
 * and the first segment does not correct it. Deleted records would then count as missing from the bucket.
 *
 * <p>The name of the other file holds the {@link GapSource}.
 */
public final class MarkFiles {
    private static final String MARK = "log-start-";

    private final LogState log;
    private long markedStartOffset;
    private boolean mayBecomeTiered;
    private Optional<GapSource> gapSource;

    MarkFiles(LogState log, RecoveredFiles found) {
        this.log = log;
        this.markedStartOffset = found.markedStartOffset();
        this.gapSource = found.gapSource();
    }

    /** The marked start in a folder with these files; 0 if there is none. */
    public static long startIn(List<String> names) {
        List<OffsetMark> marks = OffsetMark.in(names, MARK);
        return marks.isEmpty() ? 0 : marks.getFirst().offset();
    }

    public void expectTiering() {
        mayBecomeTiered = true;
    }

    /** Marks the start of a log that is, was or may become tiered. After a shortage, the next call tries again. */
    public void markStart() throws IOException {
        TierConfig tier = log.config().tier();
        if (markedStartOffset == log.logStartOffset()
                || !(tier.isEnabled() || tier.deletesOnDisable() || mayBecomeTiered || markedStartOffset > 0)) {
            return;
        }
        Disk disk = log.environment.disk();
        Path former = log.folder.resolve(MARK + markedStartOffset);
        try {
            moveMark(disk, former, log.folder.resolve(MARK + log.logStartOffset()));
            markedStartOffset = log.logStartOffset();
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            // A mark that is too high would delete records.
            if (markedStartOffset > log.logStartOffset()) {
                disk.delete(former);
            }
        }
    }

    public Optional<GapSource> gapSource() {
        return gapSource;
    }

    public void markGapSource(GapSource source) throws IOException {
        try {
            moveMark(
                    log.environment.disk(),
                    log.folder.resolve(gapSource.orElse(source).fileName()),
                    log.folder.resolve(source.fileName()));
        } catch (NoSuchFileException deleted) {
            // The folder of a deleted topic may be gone before its log is closed.
            return;
        }
        gapSource = Optional.of(source);
        log.noteNamesChanged();
    }

    public void forgetGapSource() throws IOException {
        if (gapSource.isPresent()) {
            log.environment.disk().delete(log.folder.resolve(gapSource.get().fileName()));
            gapSource = Optional.empty();
            log.noteNamesChanged();
        }
    }

    static void moveMark(Disk disk, Path former, Path mark) throws IOException {
        if (disk.exists(former)) {
            disk.rename(former, mark);
        } else {
            disk.open(mark, Disk.Mode.CREATE).close();
        }
    }
}
