package io.ottla.storage.log.state;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.job.DiskShare;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.SpaceGauge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The folder of one partition, such as {@code /var/lib/ottla/orders-0}, and the disk that it lies on. Used by the log's thread. */
public final class LogFolder {
    private final TopicPartition partition;
    private final Path path;
    private final LogEnvironment environment;
    private final SpaceGauge space;

    LogFolder(TopicPartition partition, Path path, LogEnvironment environment) {
        this.partition = partition;
        this.path = withoutCaches(path);
        this.environment = environment;
        this.space = environment.gaugeOf(logDirOf(path));
    }

    /**
     * Copies a path. A path caches its text and the positions of its names once they were used. That would add about
     * 100 bytes to each idle log.
     */
    private static Path withoutCaches(Path path) {
        return path.resolveSibling(path.getFileName());
    }

    private static Path logDirOf(Path folder) {
        return folder.toAbsolutePath().getParent();
    }

    public TopicPartition partition() {
        return partition;
    }

    public Path path() {
        return path;
    }

    public Path resolve(String fileName) {
        return path.resolve(fileName);
    }

    /** The log directory that holds this folder, as an absolute path. */
    public Path logDir() {
        return logDirOf(path);
    }

    public Disk disk() {
        return environment.disk();
    }

    /** Tells if the log directory has space for more records. */
    public SpaceGauge space() {
        return space;
    }

    /** The pace of background work on this folder's disk. */
    public DiskShare share() {
        return environment.jobs().shareOf(logDir());
    }

    /** Forces the names of the folder's files to disk. Any thread may call this. */
    public void forceNames() throws IOException {
        disk().forceDirectory(path);
    }

    /** Leaves the deletion of files to another thread, after a delay. */
    public void deleteLater(List<Path> files, long nowMs, long delayMs) {
        environment.deletions().add(logDir(), files, nowMs, delayMs);
    }

    /**
     * Handles a shortage that made work on this log fail. If the disk is full, records are refused for a while. If too
     * many files are open, the files of all logs of this thread are closed, so that the next try can succeed.
     */
    public void noteShortage(ShortageException shortage, long nowMs) {
        switch (shortage) {
            case DiskFullException _ -> space.noteFull(nowMs);
            case OutOfFilesException _ -> environment.files().closeAll();
        }
    }
}
