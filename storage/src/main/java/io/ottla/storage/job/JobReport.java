package io.ottla.storage.job;

import io.ottla.storage.TopicPartition;

/**
 * The state of a {@link DiskJob}, for operators.
 *
 * @param waitsFor completes "waits for"; empty while the job runs
 */
public record JobReport(JobKind kind, TopicPartition partition, long doneBytes, long totalBytes, String waitsFor) {}
