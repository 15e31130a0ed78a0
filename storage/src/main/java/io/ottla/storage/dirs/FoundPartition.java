package io.ottla.storage.dirs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.recovery.DroppedPages;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A partition's log that the broker found in a data folder when it started.
 *
 * @param topicId from {@code partition.metadata}; empty if the file is missing or damaged
 * @param highWatermark from {@code replication-offset-checkpoint}; 0 if the file has none for this partition
 * @param hasStoredStart whether {@code log-start-offset-checkpoint} has the partition. Kafka leaves most of them out
 */
public record FoundPartition(
        TopicPartition partition,
        LogDir dir,
        Path folder,
        Optional<Uuid> topicId,
        LogCheckpoint checkpoint,
        long highWatermark,
        boolean hasStoredStart) {
    private static final Logger LOG = LoggerFactory.getLogger(FoundPartition.class);
    /** The id is stored as text. One damaged character changes at most this number of bits. */
    private static final int BITS_PER_CHARACTER = 6;

    /** @param offsets finds the log's entry in a checkpoint */
    static FoundPartition of(
            TopicPartition partition,
            LogDir dir,
            Optional<Uuid> topicId,
            Function<OffsetCheckpoint, OptionalLong> offsets) {
        OptionalLong logStartOffset = offsets.apply(OffsetCheckpoint.LOG_START_OFFSET);
        LogCheckpoint checkpoint = LogCheckpoint.NONE
                .withLogStartOffset(logStartOffset.orElse(0))
                .withRecoveryPoint(
                        offsets.apply(OffsetCheckpoint.RECOVERY_POINT).orElse(0))
                .withCleanedOffset(offsets.apply(OffsetCheckpoint.CLEANER));
        long highWatermark = offsets.apply(OffsetCheckpoint.HIGH_WATERMARK).orElse(0);
        Path folder = FolderContent.folderOf(dir, partition);
        return new FoundPartition(
                partition, dir, folder, topicId, checkpoint, highWatermark, logStartOffset.isPresent());
    }

    /**
     * Tells if the log belongs to the topic with this id. The caller has found the topic by its name. The answer is yes
     * if the log has no id, or an id that differs in only a few bits. Such an id is damaged: two random ids are never
     * so similar.
     */
    public boolean isOf(Uuid id) {
        return topicId.isEmpty() || differingBits(topicId.get(), id) <= BITS_PER_CHARACTER;
    }

    private static int differingBits(Uuid one, Uuid other) {
        return Long.bitCount(one.mostSignificantBits() ^ other.mostSignificantBits())
                + Long.bitCount(one.leastSignificantBits() ^ other.leastSignificantBits());
    }

    /** Opens the log. This may take long; any thread may do it, for several logs at once. */
    public RecoveredLog recover(Disk disk, LogConfig config, ProducerSettings producerSettings, long nowMs) {
        return recover(disk, config, producerSettings, Optional.empty(), nowMs);
    }

    /** Opens the log, and compares it with the expected one if it has other replicas. */
    public RecoveredLog recover(
            Disk disk,
            LogConfig config,
            ProducerSettings producerSettings,
            Optional<ExpectedLog> expected,
            long nowMs) {
        // A user may have put a log without a topic id here while the broker was stopped. Such a log may be damaged,
        // even after a clean shutdown.
        boolean closedCleanly = dir.cleanShutdown() && topicId.isPresent();
        DroppedPages dropped = DroppedPages.above(checkpoint.recoveryPoint(), config.flushes(), dir.hadFailedSync());
        RecoveryRequest request = new RecoveryRequest(
                partition, folder, config, producerSettings, checkpoint, closedCleanly, nowMs, dropped);
        try {
            return LogRecovery.recover(disk, request, expected);
        } catch (CorruptLogException damaged) {
            if (!closedCleanly) {
                throw damaged;
            }
            LOG.warn(
                    "{} has changed since the broker stopped cleanly, and is recovered: {}",
                    partition,
                    damaged.getMessage());
            return LogRecovery.recover(disk, request.afterKill(), expected);
        }
    }
}
