package io.ottla.storage.remote;

import io.ottla.wire.io.Uuid;

/** A partition as the bucket names it. */
public record RemotePartition(String topic, Uuid topicId, int partition) {
    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
