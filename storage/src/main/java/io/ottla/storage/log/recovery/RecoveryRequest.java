package io.ottla.storage.log.recovery;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.producer.ProducerSettings;
import java.nio.file.Path;

/**
 * The facts that {@link LogRecovery} needs to open a log.
 *
 * @param folder the partition's folder, which is empty for a new log
 * @param cleanShutdown whether the files can be trusted up to their end, as after a clean stop
 */
public record RecoveryRequest(
        TopicPartition partition,
        Path folder,
        LogConfig config,
        ProducerSettings producerSettings,
        LogCheckpoint checkpoint,
        boolean cleanShutdown,
        long nowMs,
        DroppedPages droppedPages) {
    /** The request for a new log in an empty folder. */
    public static RecoveryRequest ofNew(
            TopicPartition partition, Path folder, LogConfig config, ProducerSettings producerSettings, long nowMs) {
        return new RecoveryRequest(
                partition, folder, config, producerSettings, LogCheckpoint.NONE, true, nowMs, DroppedPages.NONE);
    }

    /** The same request, but the ends of the files cannot be trusted, as after a kill. */
    public RecoveryRequest afterKill() {
        return new RecoveryRequest(partition, folder, config, producerSettings, checkpoint, false, nowMs, droppedPages);
    }

    /** False for the metadata log, which cannot be read past a hole. Raft copies all that follows the hole again. */
    boolean keepsBatchesAfterBadSectors() {
        return !partition.topic().equals("__cluster_metadata");
    }

    boolean isTiered() {
        return config.tier().isEnabled();
    }

    /** True if compaction may have made gaps in the log, even under an earlier cleanup policy. */
    boolean mayBeCompacted() {
        return config.cleanup().compacts() || checkpoint.cleanedOffset().isPresent();
    }

    long logStartOffset() {
        return checkpoint.logStartOffset();
    }

    long recoveryPoint() {
        return checkpoint.recoveryPoint();
    }

    /**
     * All records before this offset were flushed. This is the recovery point, if that is after the log's start.
     * Otherwise it is 0: Kafka may have written the files, and can raise the recovery point to the log's start without
     * a flush.
     */
    long flushedEndOffset() {
        return recoveryPoint() > logStartOffset() ? recoveryPoint() : 0;
    }

    /**
     * Returns the offset before which all batches of a segment were flushed: the recovery point, or the highest number
     * if the whole segment was flushed. After a clean stop, a recovery point of 0 means that the checkpoint file lacks
     * the log. The whole segment was flushed then.
     */
    long flushedOffset(boolean flushed, boolean last) {
        boolean unknown = recoveryPoint() == 0 && cleanShutdown();
        return flushed && (unknown || !last) ? Long.MAX_VALUE : recoveryPoint();
    }

    /** True if a record at {@code offset} is known to have been flushed before the broker stopped. */
    boolean wasFlushed(long offset) {
        return cleanShutdown || offset < flushedEndOffset();
    }
}
