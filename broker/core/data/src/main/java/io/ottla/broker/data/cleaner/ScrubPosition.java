package io.ottla.broker.data.cleaner;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.checkpoint.CheckpointText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.io.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The progress of the {@link Scrubber}, as the file {@value #FILE_NAME} in a data folder keeps it. Without the file,
 * only time is lost. So errors are logged, and nothing else.
 *
 * @param roundMs when the round began, or is to begin
 * @param partition the logs before this one are checked in the round, and this one up to {@code offset}
 */
record ScrubPosition(long roundMs, TopicPartition partition, long offset) {
    static final String FILE_NAME = "scrub-checkpoint";

    /** Comes before all partitions, since no character of a topic's name is lower. */
    private static final TopicPartition FIRST = new TopicPartition("-", 0);

    private static final Logger LOG = LoggerFactory.getLogger(ScrubPosition.class);

    static ScrubPosition startOfRound(long roundMs) {
        return new ScrubPosition(roundMs, FIRST, 0);
    }

    /** Reads the most advanced position in the folders. */
    static Optional<ScrubPosition> read(Disk disk, Collection<Path> logDirs) {
        return logDirs.stream()
                .flatMap(logDir -> readFile(disk, logDir.resolve(FILE_NAME)).stream())
                .max(Comparator.comparingLong(ScrubPosition::roundMs)
                        .thenComparing(ScrubPosition::partition)
                        .thenComparingLong(ScrubPosition::offset));
    }

    private static List<ScrubPosition> readFile(Disk disk, Path file) {
        try {
            return CheckpointText.parse(AtomicFile.read(disk, file).orElse(Bytes.EMPTY), 4).stream()
                    .map(words -> new ScrubPosition(
                            Long.parseLong(words.get(0)),
                            new TopicPartition(words.get(1), Integer.parseInt(words.get(2))),
                            Long.parseLong(words.get(3))))
                    .toList();
        } catch (IOException | NumberFormatException unreadable) {
            LOG.info("Ignoring {}, which cannot be read: {}", file, unreadable.getMessage());
            return List.of();
        }
    }

    /** Writes the position to the first folder that takes it. */
    void write(Disk disk, Collection<Path> logDirs) {
        String line = roundMs + " " + partition.topic() + " " + partition.partition() + " " + offset;
        for (Path logDir : logDirs) {
            try {
                AtomicFile.replace(disk, logDir.resolve(FILE_NAME), CheckpointText.format(List.of(line)));
                return;
            } catch (IOException refused) {
                LOG.info("Could not write {} in {}: {}", FILE_NAME, logDir, refused.getMessage());
            }
        }
    }
}
