package io.ottla.storage.dirs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.checkpoint.CheckpointText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.journal.JournalReplay;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.state.RebuildFile;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An operator's changes to the data folder of a stopped node. The folder is locked until {@link #close}. Each change is
 * durable when its method returns, and can be repeated after an interruption.
 */
public final class StoppedFolder implements AutoCloseable {

    /**
     * An adopted log must not inherit these offsets: the start of another log would delete its records. The high
     * watermark stays, since it tells a start that a replica lacks committed records.
     */
    private static final List<OffsetCheckpoint> OFFSETS_OF_ONE_LOG =
            List.of(OffsetCheckpoint.LOG_START_OFFSET, OffsetCheckpoint.RECOVERY_POINT, OffsetCheckpoint.CLEANER);

    private final Disk disk;
    private final Path path;
    private final AutoCloseable lock;

    private StoppedFolder(Disk disk, Path path, AutoCloseable lock) {
        this.disk = disk;
        this.path = path;
        this.lock = lock;
    }

    public static boolean isDataFolder(Disk disk, Path path) throws IOException {
        return disk.stat(path).kind() == Disk.Kind.FOLDER && disk.exists(path.resolve(MetaProperties.FILE_NAME));
    }

    /** The cluster and the node that a data folder belongs to. */
    public static MetaProperties ownerOf(Disk disk, Path path) throws IOException {
        Path file = path.resolve(MetaProperties.FILE_NAME);
        ByteBuffer content =
                AtomicFile.readOrFail(disk, file).orElseThrow(() -> new NoSuchFileException(file.toString()));
        try {
            return MetaProperties.decode(content);
        } catch (IOException damaged) {
            throw new IOException(file + " " + damaged.getMessage(), damaged);
        }
    }

    /** Empty if a node uses the folder. */
    public static Optional<StoppedFolder> lock(Disk disk, Path path) throws IOException {
        return disk.lock(path.resolve(FoundFolders.LOCK)).map(lock -> new StoppedFolder(disk, path, lock));
    }

    /** Does {@link StrayLog#limitEpochs}. Applies the journal first, which would otherwise bring the old epochs back. */
    public void limitEpochs(StrayLog stray, int leaderEpochMax) throws IOException {
        JournalReplay.apply(disk, path);
        stray.limitEpochs(leaderEpochMax);
    }

    /** Makes the next start count a kill as a power failure, since the folder may lack records of that run. */
    public void distrust() throws IOException {
        disk.delete(path.resolve(CacheWitness.FILE_NAME));
        disk.forceDirectory(path);
    }

    /**
     * Takes the damage of some logs out of the ledger, and marks them as unsure. The next start takes their segments as
     * they are. Returns the partitions for which damage was noted.
     */
    public Set<TopicPartition> forgetDamage(Collection<TopicPartition> partitions) throws IOException {
        for (TopicPartition partition : partitions) {
            dropList(folderOf(partition));
        }
        Optional<FolderLedger> ledger = FolderLedger.read(disk, path);
        Set<TopicPartition> damaged = new TreeSet<>();
        if (ledger.isEmpty()) {
            return damaged;
        }
        Map<FolderLedger.Key, LogCondition> logs =
                new LinkedHashMap<>(ledger.get().logs());
        for (TopicPartition partition : partitions) {
            PartitionMetadata.read(disk, folderOf(partition)).ifPresent(topicId -> {
                var key = new FolderLedger.Key(topicId, partition.partition());
                LogCondition before = logs.getOrDefault(key, LogCondition.SOUND);
                logs.put(key, new LogCondition(before.trust(), List.of()).atMost(LogTrust.UNSURE));
                if (!before.damage().isEmpty()) {
                    damaged.add(partition);
                }
            });
        }
        new FolderLedger(
                        ledger.get().previousRun(),
                        ledger.get().run(),
                        ledger.get().isClosed(),
                        logs)
                .write(disk, path);
        return damaged;
    }

    private void dropList(Path log) throws IOException {
        if (disk.delete(log.resolve(SegmentFileName.LIST))) {
            disk.forceDirectory(log);
        }
    }

    /** Makes the next start rebuild all indexes of a log. It does that for each segment without a time index. */
    public void dropIndexes(TopicPartition partition) throws IOException {
        Path log = folderOf(partition);
        for (String name : disk.list(log)) {
            if (name.endsWith(".timeindex")) {
                disk.delete(log.resolve(name));
            }
        }
        disk.forceDirectory(log);
    }

    /**
     * Gives a log a name that ends in {@code -stray}, and returns its new path.
     *
     * @param id makes the name unique
     */
    public Path setAside(TopicPartition partition, Uuid id) throws IOException {
        Path stray = path.resolve(PartitionFolder.strayNameOf(partition, id));
        disk.rename(folderOf(partition), stray);
        disk.forceDirectory(path);
        FolderRemoval.hideRebuild(disk, stray);
        return stray;
    }

    /** Takes partitions without a log out of the checkpoints, so that no adopted log gets the offsets of a former one. */
    public void forgetOffsets(Collection<TopicPartition> partitions) throws IOException {
        for (OffsetCheckpoint checkpoint : OFFSETS_OF_ONE_LOG) {
            forget(checkpoint, Set.copyOf(partitions));
        }
    }

    /**
     * Makes a stray log that of a partition without one, after {@link #forgetOffsets}. A log of another topic must
     * {@linkplain StrayLog#forgetTopic forget that} first.
     */
    public void adopt(Path stray, TopicPartition partition) throws IOException {
        // Kafka may have changed the log after its list was written.
        dropList(stray);
        RebuildFile.reveal(disk, stray);
        disk.rename(stray, folderOf(partition));
        disk.forceDirectory(path);
    }

    private void forget(OffsetCheckpoint checkpoint, Set<TopicPartition> partitions) throws IOException {
        Path file = path.resolve(checkpoint.fileName());
        Map<TopicPartition, Long> offsets =
                AtomicFile.read(disk, file).flatMap(StoppedFolder::offsetsIn).orElseGet(TreeMap::new);
        if (offsets.keySet().removeIf(partitions::contains)) {
            CheckpointText.Lines lines = OffsetCheckpoint.linesOf(offsets);
            if (checkpoint == OffsetCheckpoint.LOG_START_OFFSET) {
                lines.seal();
            }
            AtomicFile.replace(disk, file, lines.content());
        }
    }

    /** Empty for a damaged checkpoint, which a start ignores too. */
    private static Optional<Map<TopicPartition, Long>> offsetsIn(ByteBuffer content) {
        try {
            return Optional.of(OffsetCheckpoint.decode(content));
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    public Path folderOf(TopicPartition partition) {
        return path.resolve(PartitionFolder.nameOf(partition));
    }

    @Override
    public void close() {
        FoundFolders.release(List.of(lock));
    }
}
