package io.ottla.storage.dirs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.state.RebuildFile;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Makes an unused log that of a new partition, while the broker runs. Belongs to the thread of {@link LogDirs}.
 *
 * <p>The checkpoints come first, then the folder's name, and then the topic's id. So a start after a crash finds the log
 * either with its former id, or with the offsets that it needs.
 */
public record LogAdoption(LogDirs dirs) {

    /**
     * Returns the log without a topic id, so that its recovery writes the new one, and trusts no clean stop.
     *
     * @param unused has the new partition, and the present place of the log
     * @throws StorageFailure when the disk refuses
     */
    public FoundPartition adopt(FoundPartition unused) {
        TopicPartition partition = unused.partition();
        LogDir dir = unused.dir();
        Disk disk = dirs.disk();
        Path folder = FolderContent.folderOf(dir, partition);
        dirs.place(unused);
        try {
            for (OffsetCheckpoint checkpoint : OffsetCheckpoint.values()) {
                dirs.write(checkpoint, dir);
            }
            // The list may be older than the log, if Kafka has used the log since.
            disk.delete(unused.folder().resolve(SegmentFileName.LIST));
            RebuildFile.reveal(disk, unused.folder());
            disk.rename(unused.folder(), folder);
            disk.forceDirectory(dir.path());
        } catch (IOException refused) {
            dirs.unplace(partition);
            throw StorageFailure.of(dir.path(), "adopting a log as " + partition, refused);
        } catch (StorageFailure refused) {
            dirs.unplace(partition);
            throw refused;
        }
        return new FoundPartition(
                partition, dir, folder, Optional.empty(), unused.checkpoint(), unused.highWatermark(), true);
    }
}
