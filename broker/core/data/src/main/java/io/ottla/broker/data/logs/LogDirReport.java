package io.ottla.broker.data.logs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.api.ErrorCode;
import java.nio.file.Path;
import java.util.List;

/**
 * The state of a data folder, as clients see it in DescribeLogDirs.
 *
 * @param error {@code NONE}, or {@code KAFKA_STORAGE_ERROR} when the folder has failed. Then only its path is known
 * @param totalBytes the size of the volume; -1 when it is unknown
 * @param usableBytes the free space on the volume; -1 when it is unknown
 * @param cordoned whether the folder gets no new partitions
 */
public record LogDirReport(
        Path path, ErrorCode error, long totalBytes, long usableBytes, boolean cordoned, List<Log> logs) {

    /**
     * A partition's log.
     *
     * @param offsetLag how many offsets the log lacks up to the high watermark. An unfinished copy is compared with the
     *     end of the original log
     * @param isFuture whether this is an unfinished copy, made to move the partition to this folder
     * @param leaderBytes the traffic that the replica has had as a leader since it was opened
     */
    public record Log(TopicPartition partition, long sizeBytes, long offsetLag, boolean isFuture, long leaderBytes) {}

    /** Describes a folder in use. If the space on its volume cannot be read, the folder is reported as failed. */
    public static LogDirReport of(LogDir dir, boolean isCordoned, List<Log> logs) {
        try {
            Disk.Space space = dir.space();
            return new LogDirReport(
                    dir.path(), ErrorCode.NONE, space.totalBytes(), space.usableBytes(), isCordoned, logs);
        } catch (StorageFailure failure) {
            return offline(dir.path());
        }
    }

    static LogDirReport offline(Path path) {
        return new LogDirReport(path, ErrorCode.KAFKA_STORAGE_ERROR, -1, -1, false, List.of());
    }
}
