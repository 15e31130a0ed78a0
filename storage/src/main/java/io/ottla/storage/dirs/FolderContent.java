package io.ottla.storage.dirs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.journal.JournalFolder;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs in one data folder and the content of its checkpoints, read when the broker starts. If the disk refuses to
 * read a checkpoint, the broker uses no log of the folder. If it used the logs, it could later write the checkpoint
 * without the offsets that it could not read.
 */
record FolderContent(
        LogDir dir,
        Map<TopicPartition, Optional<Uuid>> topicIds,
        Map<OffsetCheckpoint, SortedMap<TopicPartition, Long>> offsets) {
    private static final Logger LOG = LoggerFactory.getLogger(FolderContent.class);
    /** Folders that lie beside partitions: Kafka's cache for remote storage, ours, and one of the file system. */
    private static final Set<String> EXPECTED = Set.of(
            "remote-log-index-cache", KafkaBarrier.NAME, JournalFolder.NAME, JournalFolder.BARRIER, "lost+found");

    private static final int LOGS_PER_TASK = 256;

    /**
     * Reads the folder, except for the metadata log.
     *
     * @throws StorageFailure when a read fails, except for a log that the broker has no permission to read
     */
    static FolderContent read(Disk disk, LogDir dir, LogDirs.Search search) {
        List<TopicPartition> partitions = partitions(disk, dir, search.metadataTopic());
        List<CompletableFuture<Map<TopicPartition, Optional<Uuid>>>> reads = new ArrayList<>();
        for (int i = 0; i < partitions.size(); i += LOGS_PER_TASK) {
            List<TopicPartition> some = partitions.subList(i, Math.min(i + LOGS_PER_TASK, partitions.size()));
            reads.add(CompletableFuture.supplyAsync(() -> topicIdsOf(disk, dir, some), search.readers()));
        }
        Map<OffsetCheckpoint, SortedMap<TopicPartition, Long>> offsets = new EnumMap<>(OffsetCheckpoint.class);
        for (OffsetCheckpoint checkpoint : OffsetCheckpoint.values()) {
            offsets.put(checkpoint, dir.read(checkpoint));
        }
        Map<TopicPartition, Optional<Uuid>> topicIds = LinkedHashMap.newLinkedHashMap(partitions.size());
        try {
            reads.forEach(read -> topicIds.putAll(read.join()));
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof StorageFailure failure ? failure : failed;
        }
        return new FolderContent(dir, topicIds, offsets);
    }

    private static List<TopicPartition> partitions(Disk disk, LogDir dir, String metadataTopic) {
        List<TopicPartition> partitions = new ArrayList<>();
        // The partitions of a topic share one string for its name.
        Map<String, String> topics = new HashMap<>();
        for (PartitionFolder folder : logs(disk, dir)) {
            String topic = topics.computeIfAbsent(folder.partition().topic(), name -> name);
            if (!topic.equals(metadataTopic)) {
                partitions.add(new TopicPartition(topic, folder.partition().partition()));
            }
        }
        return partitions;
    }

    /** Reads the topic ids, and leaves out the partitions whose folders are empty, or are files. Runs on any thread. */
    private static Map<TopicPartition, Optional<Uuid>> topicIdsOf(
            Disk disk, LogDir dir, List<TopicPartition> partitions) {
        Map<TopicPartition, Optional<Uuid>> topicIds = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            if (!isFolder(disk, dir, PartitionFolder.nameOf(partition))) {
                continue;
            }
            Optional<Uuid> topicId = topicIdOf(disk, dir, partition);
            if (topicId.isPresent() || !isEmpty(disk, dir, partition)) {
                topicIds.put(partition, topicId);
            }
        }
        return topicIds;
    }

    /** The names that logs have. Their number may be huge, so the readers' threads find out if they are folders. */
    private static List<PartitionFolder> logs(Disk disk, LogDir dir) {
        List<PartitionFolder> found = new ArrayList<>();
        List<String> strays = new ArrayList<>();
        for (String name : names(disk, dir)) {
            Optional<PartitionFolder> folder = PartitionFolder.parse(name);
            if (folder.isPresent() && folder.get().state() == PartitionFolder.State.CURRENT) {
                found.add(folder.get());
            } else if (folder.isEmpty() && !EXPECTED.contains(name) && isFolder(disk, dir, name)) {
                LOG.warn("Ignoring {} in {}: it is not the directory of a partition", name, dir);
            } else if (PartitionFolder.State.STRAY.isOf(name) && isFolder(disk, dir, name)) {
                strays.add(name);
            }
        }
        if (!strays.isEmpty()) {
            LOG.warn(
                    "Ignoring {} directories in {} whose names end in -stray, such as {}. They hold records that the"
                            + " broker has set aside. If you do not need these records, delete them by 'ottla repair"
                            + " discard'",
                    strays.size(),
                    dir,
                    strays.getFirst());
        }
        return found;
    }

    /** The names of the folders in {@code dir} that {@code isWanted} accepts. A rejected name costs no disk access. */
    static List<String> list(Disk disk, LogDir dir, Predicate<String> isWanted) {
        return names(disk, dir).stream()
                .filter(name -> isWanted.test(name) && isFolder(disk, dir, name))
                .toList();
    }

    private static List<String> names(Disk disk, LogDir dir) {
        try {
            return disk.list(dir.path());
        } catch (IOException refused) {
            throw StorageFailure.of(dir.path(), "looking for partitions", refused);
        }
    }

    private static boolean isFolder(Disk disk, LogDir dir, String name) {
        try {
            return disk.stat(dir.path().resolve(name)).kind() == Disk.Kind.FOLDER;
        } catch (IOException refused) {
            throw StorageFailure.of(dir.path(), "looking for partitions", refused);
        }
    }

    private static Optional<Uuid> topicIdOf(Disk disk, LogDir dir, TopicPartition partition) {
        try {
            return PartitionMetadata.read(disk, folderOf(dir, partition));
        } catch (NoPermissionException unreadable) {
            // Opening the log will fail, too, and is reported then.
            return Optional.empty();
        } catch (IOException refused) {
            throw StorageFailure.of(dir.path(), "reading the topic id of " + partition, refused);
        }
    }

    /**
     * True if a partition's folder has no files. After a power failure, the folder of a deleted log can reappear empty.
     * Such a folder does not count, since another data folder may have a newer log with the same name.
     */
    private static boolean isEmpty(Disk disk, LogDir dir, TopicPartition partition) {
        try {
            return disk.list(folderOf(dir, partition)).isEmpty();
        } catch (NoPermissionException unreadable) {
            return false;
        } catch (IOException refused) {
            throw StorageFailure.of(dir.path(), "looking for the log of " + partition, refused);
        }
    }

    static Path folderOf(LogDir dir, TopicPartition partition) {
        return dir.path().resolve(PartitionFolder.nameOf(partition));
    }

    List<FoundPartition> found() {
        return topicIds.keySet().stream().map(this::found).toList();
    }

    private FoundPartition found(TopicPartition partition) {
        return FoundPartition.of(partition, dir, topicIds.get(partition), checkpoint -> offset(checkpoint, partition));
    }

    private OptionalLong offset(OffsetCheckpoint checkpoint, TopicPartition partition) {
        Long offset = offsets.get(checkpoint).get(partition);
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }
}
