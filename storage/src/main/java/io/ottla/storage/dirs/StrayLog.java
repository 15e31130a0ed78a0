package io.ottla.storage.dirs;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.segment.EpochCeiling;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A log in a folder whose name ends in {@code -stray} or {@code -delete}. A node never opens it, so its methods need no lock. */
public record StrayLog(Disk disk, Path folder) {

    /** The id of the topic that the log belonged to. */
    public Optional<Uuid> topicId() throws IOException {
        return PartitionMetadata.read(disk, folder);
    }

    /** Writes the topic's id, and forces it to disk. */
    public void noteTopic(Uuid topicId) throws IOException {
        PartitionMetadata.write(disk, folder, topicId);
        PartitionMetadata.force(disk, folder);
    }

    /** Deletes the topic's id. After an adoption, the next start gives the log that of its new topic. */
    public void forgetTopic() throws IOException {
        disk.delete(folder.resolve(PartitionMetadata.FILE_NAME));
        disk.forceDirectory(folder);
    }

    /** True if the log is as new: it has no records, and begins at offset 0. */
    public boolean isBlank() throws IOException {
        for (SegmentFileName segment : segments()) {
            if (segment.baseOffset() > 0
                    || disk.stat(folder.resolve(segment.toString())).sizeBytes() > 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Lowers the epochs above {@code leaderEpochMax} to it. Followers, consumers and the search for damage all rely on
     * epochs that never fall within a log. The next start rebuilds the list of epochs from the batches.
     */
    public void limitEpochs(int leaderEpochMax) throws IOException {
        EpochCeiling ceiling = new EpochCeiling(disk, leaderEpochMax);
        for (SegmentFileName segment : segments()) {
            if (ceiling.isExceededIn(folder, segment)) {
                if (disk.delete(folder.resolve(LeaderEpochCheckpoint.FILE_NAME))) {
                    disk.forceDirectory(folder);
                }
                ceiling.applyTo(folder, segment);
            }
        }
    }

    public boolean hasFilesOfReversal() throws IOException {
        return disk.list(folder).stream().anyMatch(CutFile::isOfReversal);
    }

    public void delete() throws IOException {
        for (String name : disk.list(folder)) {
            disk.delete(folder.resolve(name));
        }
        disk.delete(folder);
        disk.forceDirectory(folder.getParent());
    }

    public List<SegmentFileName> segments() throws IOException {
        return disk.list(folder).stream()
                .flatMap(name -> SegmentFileName.parse(name).stream())
                .filter(name -> name.kind() == SegmentFileName.Kind.LOG)
                .toList();
    }
}
