package io.ottla.storage.dirs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.checkpoint.CheckpointText;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * The data folder of each partition, and the content of the folders' checkpoints. Used by one {@link LogDirs}.
 */
final class Placement {
    private final Map<TopicPartition, PlacedLog> logs = new TreeMap<>();
    private final Map<LogDir, Integer> counts = new HashMap<>();
    /** The target folders of logs that are moving. The copy in a target folder is called a future replica. */
    private final Map<TopicPartition, FutureFolder> futures = new HashMap<>();

    /** The folders whose checkpoint file is out of date. */
    private final Map<OffsetCheckpoint, Set<LogDir>> outdated = new EnumMap<>(OffsetCheckpoint.class);

    /**
     * The partitions whose offset in a checkpoint file is too high. For example, their log was deleted after the file
     * was written. Offset 0 is never too high.
     */
    private final Map<OffsetCheckpoint, Map<LogDir, Set<TopicPartition>>> overstated =
            new EnumMap<>(OffsetCheckpoint.class);

    private boolean sealsLogStarts;

    Placement() {
        for (OffsetCheckpoint checkpoint : OffsetCheckpoint.values()) {
            outdated.put(checkpoint, new HashSet<>());
            overstated.put(checkpoint, new HashMap<>());
        }
    }

    Optional<LogDir> dirOf(TopicPartition partition) {
        return Optional.ofNullable(logs.get(partition)).map(PlacedLog::dir);
    }

    /** The log whose topic differs from this partition's only in case. Takes time for each log. */
    Optional<TopicPartition> otherSpellingOf(TopicPartition partition) {
        for (TopicPartition other : logs.keySet()) {
            if (other.partition() == partition.partition()
                    && other.topic().equalsIgnoreCase(partition.topic())
                    && !other.equals(partition)) {
                return Optional.of(other);
            }
        }
        return Optional.empty();
    }

    /** Registers a partition in a folder, or moves it there; returns the folder that it was in before. */
    Optional<LogDir> put(TopicPartition partition, LogDir dir) {
        PlacedLog known = logs.get(partition);
        LogDir before = known == null ? null : known.dir();
        if (known == null) {
            logs.put(partition, new PlacedLog(dir));
        } else {
            leave(partition, known);
            known.moveTo(dir);
        }
        counts.merge(dir, 1, Integer::sum);
        outdated.values().forEach(dirs -> dirs.add(dir));
        futures.remove(partition);
        return Optional.ofNullable(before);
    }

    /**
     * Registers a future replica. From now on, the target folder's checkpoint also has the start offset of the log. The
     * broker may be killed just after the copy has replaced the log. Without the start offset, deleted records would
     * then return.
     */
    void expect(FutureFolder future) {
        Optional.ofNullable(futures.get(future.partition())).ifPresent(this::forgetExpected);
        futures.put(future.partition(), future);
        outdated.get(OffsetCheckpoint.LOG_START_OFFSET).add(future.dir());
    }

    /** Removes a future replica that will not replace its log. */
    void forgetExpected(FutureFolder future) {
        if (futures.remove(future.partition(), future)) {
            outdated.get(OffsetCheckpoint.LOG_START_OFFSET).add(future.dir());
            if (offset(OffsetCheckpoint.LOG_START_OFFSET, future.partition()).orElse(0) > 0) {
                noteOverstated(OffsetCheckpoint.LOG_START_OFFSET, future.partition(), future.dir());
            }
        }
    }

    /** Removes a partition; returns the folder that it was in. */
    Optional<LogDir> remove(TopicPartition partition) {
        Optional.ofNullable(futures.get(partition)).ifPresent(this::forgetExpected);
        PlacedLog removed = logs.remove(partition);
        if (removed == null) {
            return Optional.empty();
        }
        leave(partition, removed);
        return Optional.of(removed.dir());
    }

    /** Takes a log out of its folder. A later log of the same partition must not inherit this log's checkpoints. */
    private void leave(TopicPartition partition, PlacedLog log) {
        counts.merge(log.dir(), -1, Integer::sum);
        for (OffsetCheckpoint checkpoint : OffsetCheckpoint.values()) {
            outdated.get(checkpoint).add(log.dir());
            if (log.offset(checkpoint).orElse(0) > 0) {
                noteOverstated(checkpoint, partition, log.dir());
            }
        }
    }

    private void noteOverstated(OffsetCheckpoint checkpoint, TopicPartition partition, LogDir dir) {
        overstated.get(checkpoint).computeIfAbsent(dir, any -> new HashSet<>()).add(partition);
    }

    /** True if a folder's checkpoint file may have too high an offset for the partition. */
    boolean isOverstated(OffsetCheckpoint checkpoint, TopicPartition partition, LogDir dir) {
        return overstated.get(checkpoint).getOrDefault(dir, Set.of()).contains(partition);
    }

    int countIn(LogDir dir) {
        return counts.getOrDefault(dir, 0);
    }

    /** The partitions in a folder, sorted by name. */
    List<TopicPartition> partitionsIn(LogDir dir) {
        return logs.entrySet().stream()
                .filter(entry -> entry.getValue().dir() == dir)
                .map(Map.Entry::getKey)
                .toList();
    }

    // Checkpoints.

    /**
     * Notes an entry that a checkpoint file had when the broker started. Called after the logs of the folder were
     * registered. An entry whose log is gone is marked as overstated.
     */
    void noteFound(OffsetCheckpoint checkpoint, TopicPartition partition, LogDir dir, long offset) {
        if (dirOf(partition).equals(Optional.of(dir))) {
            note(checkpoint, partition, offset);
        } else if (offset > 0) {
            noteOverstated(checkpoint, partition, dir);
            outdated.get(checkpoint).add(dir);
        }
    }

    /** Sets the offset that a checkpoint has for a partition; does nothing for an unknown partition. */
    void note(OffsetCheckpoint checkpoint, TopicPartition partition, long offset) {
        PlacedLog log = logs.get(partition);
        if (log == null || log.offset(checkpoint).equals(OptionalLong.of(offset))) {
            return;
        }
        if (log.offset(checkpoint).orElse(0) > offset) {
            noteOverstated(checkpoint, partition, log.dir());
        }
        log.note(checkpoint, offset);
        outdated.get(checkpoint).add(log.dir());
        FutureFolder future = futures.get(partition);
        if (future != null && checkpoint == OffsetCheckpoint.LOG_START_OFFSET) {
            outdated.get(checkpoint).add(future.dir());
        }
    }

    /** The offset that a checkpoint has for a partition; empty when it has none. */
    OptionalLong offset(OffsetCheckpoint checkpoint, TopicPartition partition) {
        PlacedLog log = logs.get(partition);
        return log == null ? OptionalLong.empty() : log.offset(checkpoint);
    }

    boolean isOutdated(OffsetCheckpoint checkpoint, LogDir dir) {
        return outdated.get(checkpoint).contains(dir);
    }

    void sealLogStarts() {
        sealsLogStarts = true;
    }

    /** The content that a folder's checkpoint file should have. */
    ByteBuffer contentOf(OffsetCheckpoint checkpoint, LogDir dir) {
        CheckpointText.Lines lines = new CheckpointText.Lines();
        forEachOffset(
                checkpoint, dir, (partition, offset) -> lines.add(partition.topic(), partition.partition(), offset));
        if (sealsLogStarts && checkpoint == OffsetCheckpoint.LOG_START_OFFSET) {
            lines.seal();
        }
        return lines.content();
    }

    /** Notes that a folder's checkpoint file is up to date. */
    void noteWritten(OffsetCheckpoint checkpoint, LogDir dir) {
        outdated.get(checkpoint).remove(dir);
        overstated.get(checkpoint).remove(dir);
    }

    /** Calls {@code visitor} with each entry of a folder's checkpoint, sorted by partition. */
    void forEachOffset(OffsetCheckpoint checkpoint, LogDir dir, ObjLongConsumer<TopicPartition> visitor) {
        logs.forEach((partition, log) -> {
            FutureFolder future = checkpoint == OffsetCheckpoint.LOG_START_OFFSET ? futures.get(partition) : null;
            if (log.dir() == dir || (future != null && future.dir() == dir)) {
                log.offset(checkpoint).ifPresent(offset -> visitor.accept(partition, offset));
            }
        });
    }
}
