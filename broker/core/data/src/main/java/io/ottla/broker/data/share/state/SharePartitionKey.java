package io.ottla.broker.data.share.state;

import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.io.Uuid;
import java.util.Optional;

/** Names a share partition: one partition, as one share group consumes it. */
public record SharePartitionKey(String groupId, Uuid topicId, int partition) {

    /** Reads a {@link #coordinatorKey}. Empty if the text has another form. */
    public static Optional<SharePartitionKey> parse(String text) {
        // A group id may contain colons, so the text is read from its end.
        int second = text.lastIndexOf(':');
        int first = text.lastIndexOf(':', second - 1);
        if (first < 0 || text.substring(0, first).isBlank()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SharePartitionKey(
                    text.substring(0, first),
                    Uuid.parse(text.substring(first + 1, second)),
                    Integer.parseInt(text.substring(second + 1))));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Tells if the cluster has the partition. */
    public boolean existsIn(ClusterImage image) {
        return image.topics().partition(topicId, partition) != null;
    }

    /** The key in a FindCoordinator request. Its hash chooses the coordinator. */
    public String coordinatorKey() {
        return groupId + ":" + topicId + ":" + partition;
    }
}
