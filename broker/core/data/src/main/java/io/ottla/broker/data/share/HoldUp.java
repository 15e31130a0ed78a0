package io.ottla.broker.data.share;

import io.ottla.broker.data.share.flight.KeyBacklog;
import io.ottla.storage.TopicPartition;

/** A key whose backlog keeps a share group from the later records of a partition. */
public record HoldUp(String groupId, TopicPartition partition, KeyBacklog backlog) {}
