package io.ottla.broker.data.replica;

import io.ottla.wire.io.Uuid;

/** Identifies one of this broker's replicas. A topic that is created again under its old name has another id. */
public record ReplicaId(Uuid topicId, int partition) {}
