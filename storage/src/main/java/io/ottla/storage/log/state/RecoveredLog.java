package io.ottla.storage.log.state;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.producer.ProducerStateTable;

/**
 * The result of a recovery, from which a {@code PartitionLog} starts. No file is open.
 *
 * @param checkpoint the offsets that belong in the checkpoint files now
 * @param producers the producer state at {@code logEndOffset}; the log takes it over
 * @param epochs the leader epochs; the log takes them over
 * @param health the losses that are known; the log takes it over
 */
public record RecoveredLog(
        TopicPartition partition,
        RecoveredFiles files,
        LogCheckpoint checkpoint,
        long logEndOffset,
        ProducerStateTable producers,
        LeaderEpochCache epochs,
        LogHealth health) {}
