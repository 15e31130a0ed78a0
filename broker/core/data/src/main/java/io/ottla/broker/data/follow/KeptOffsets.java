package io.ottla.broker.data.follow;

import io.ottla.storage.TopicPartition;

/**
 * The numbers of offsets that a replica has cut off because its leader lacked them, and keeps in files.
 *
 * @param committed those below the replica's high watermark
 * @param unconfirmed the others
 */
public record KeptOffsets(TopicPartition partition, long committed, long unconfirmed) {}
