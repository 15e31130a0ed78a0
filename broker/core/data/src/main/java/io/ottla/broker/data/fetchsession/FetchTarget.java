package io.ottla.broker.data.fetchsession;

import io.ottla.wire.io.Uuid;

/**
 * A partition in a fetch request. Since version 13, requests have the topic's id, and {@code topicName} is empty.
 * Earlier requests have the name, and {@code topicId} is {@link Uuid#ZERO}.
 */
public record FetchTarget(Uuid topicId, String topicName, int partition) {
    public static FetchTarget byId(Uuid topicId, int partition) {
        return new FetchTarget(topicId, "", partition);
    }

    public static FetchTarget byName(String topicName, int partition) {
        return new FetchTarget(Uuid.ZERO, topicName, partition);
    }

    // Each fetch looks up its targets several times. A record's own methods are slow until they are fully compiled.

    @Override
    public boolean equals(Object other) {
        return other instanceof FetchTarget that
                && partition == that.partition
                && topicId.equals(that.topicId)
                && topicName.equals(that.topicName);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * topicId.hashCode() + topicName.hashCode()) + partition;
    }
}
