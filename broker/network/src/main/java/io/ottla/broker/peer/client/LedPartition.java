package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;

/** A partition, and the broker that leads it. */
public record LedPartition(Uuid topicId, TopicPartition partition, int leader) {}
