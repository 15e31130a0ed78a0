package io.ottla.storage.job;

import io.ottla.storage.TopicPartition;
import java.nio.file.Path;

/**
 * The state of a {@link DiskJob}, for operators.
 *
 * @param heldBytes the room that the job's files take beside the logs
 * @param waitsFor completes "waits for"; empty while the job runs
 */
public record JobReport(
        JobKind kind,
        TopicPartition partition,
        Path logDir,
        long doneBytes,
        long totalBytes,
        long heldBytes,
        String waitsFor) {}
