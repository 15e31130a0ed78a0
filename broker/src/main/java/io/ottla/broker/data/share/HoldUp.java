package io.ottla.broker.data.share;

import io.ottla.broker.data.share.flight.OldestKey;
import io.ottla.storage.TopicPartition;

/** A key that keeps a share group from the later records of a partition. */
public record HoldUp(String groupId, TopicPartition partition, OldestKey oldest) {}
