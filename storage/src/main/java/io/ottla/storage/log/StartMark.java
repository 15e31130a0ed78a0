package io.ottla.storage.log;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ShortageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * The empty file {@code log-start-<offset>} in the folder of a tiered log whose start is above 0.
 *
 * <p>After a kill, the checkpoint may have an earlier start, and the first segment of a tiered log does not correct it.
 * Deleted records would then count as missing from the bucket. The offset is in the name, since changes to names reach
 * the disk in order, and need neither room nor an fsync.
 */
final class StartMark {
    private static final String PREFIX = "log-start-";

    private StartMark() {}

    /** The marked offset in a folder with these files; 0 if there is none. */
    static long in(List<String> names) {
        for (String name : names) {
            if (name.startsWith(PREFIX) && name.matches(PREFIX + "\\d{1,18}")) {
                return Long.parseLong(name.substring(PREFIX.length()));
            }
        }
        return 0;
    }

    /** Marks the start of a log that is, was or may become tiered. After a shortage, the next call tries again. */
    static void update(LogState log) throws IOException {
        TierConfig tier = log.config.tier();
        if (log.markedStartOffset == log.logStartOffset
                || !(tier.isEnabled() || tier.deletesOnDisable() || log.mayBecomeTiered || log.markedStartOffset > 0)) {
            return;
        }
        Disk disk = log.environment.disk();
        Path former = log.folder.resolve(PREFIX + log.markedStartOffset);
        Path mark = log.folder.resolve(PREFIX + log.logStartOffset);
        try {
            if (disk.exists(former)) {
                disk.rename(former, mark);
            } else {
                disk.open(mark, Disk.Mode.CREATE).close();
            }
            log.markedStartOffset = log.logStartOffset;
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            // A mark that is too high would delete records.
            if (log.markedStartOffset > log.logStartOffset) {
                disk.delete(former);
            }
        }
    }
}
