package io.ottla.broker.data.partition;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.nio.ByteBuffer;

/** Learns of the records that enter and leave this broker's logs. Called on any thread, so it must not block. */
public interface TrafficProbe {
    TrafficProbe NONE = new TrafficProbe() {};

    /**
     * A leader has taken a batch of a client or a coordinator, or has found that it is a duplicate.
     *
     * @param start the index of the batch in {@code bytes}
     */
    default void appended(String topic, ByteBuffer bytes, int start) {}

    /** A replica has refused a batch. */
    default void refused(String topic, ErrorCode error, int bytes) {}

    /** A Fetch request gets its answer for one partition. */
    default void fetched(String topic, ErrorCode error, int bytes, boolean byFollower) {}

    /** A member of a share group gets records. */
    default void delivered(String topic, int bytes) {}

    /**
     * A follower has got an answer from its leader.
     *
     * @param lag the committed records that the follower still lacks
     */
    default void copied(TopicPartition partition, int bytes, long lag) {}
}
