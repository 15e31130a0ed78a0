package io.ottla.storage.log.partition;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.PinnedFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The name of the file that gets a log's next records, and the bytes that it had at one moment. */
public record ActiveFile(Path path, long baseOffset, int sizeBytes) {
    /** True if the name leads to no file, or to a shorter one. False if the disk does not tell. Safe from any thread. */
    public boolean seemsLost(Disk disk) {
        try {
            Disk.Entry entry = disk.stat(path);
            return entry.kind() == Disk.Kind.MISSING || entry.sizeBytes() < sizeBytes;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** True if the file is missing from a folder that still names its topic. */
    public boolean isRemovedAlone(Disk disk) {
        try {
            return !disk.exists(path) && disk.exists(path.resolveSibling(PartitionMetadataFile.NAME));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** True if the name no longer leads to the segment's open file. A file that was only shortened is damage instead. */
    boolean isLost(Disk disk, LogSegment segment) {
        try (DiskFile named = disk.open(path, Disk.Mode.READ)) {
            PinnedFile open = segment.pinLog();
            try {
                // In this order, a write of another thread cannot make the same file look shorter.
                return open.file().size() > named.size();
            } finally {
                open.unpin();
            }
        } catch (NoSuchFileException removed) {
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }
}
