package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.group.OffsetCommitKey;
import io.ottla.wire.record.group.OffsetCommitValue;
import java.util.Optional;

/**
 * A committed offset of a group. Immutable.
 *
 * @param leaderEpoch the epoch of the last record that was read; {@link #NONE} if the client did not send it
 * @param metadata a text that the client stores with the offset; may be empty
 * @param expireTimestampMs the expiry that the client chose; {@link #NONE} if the broker's retention time applies.
 *     Clients can choose it only before version 5 of OffsetCommit
 * @param topicId the topic's id; zero if unknown
 */
public record CommittedOffset(
        long offset, int leaderEpoch, String metadata, long commitTimestampMs, long expireTimestampMs, Uuid topicId) {
    public static final int NONE = -1;

    /** The longest time that the coordinator may take to learn of a new topic. */
    private static final long IMAGE_DELAY_MAX_MS = 10_000;

    private static final int VERSION_WITH_EXPIRY = 1;
    private static final int VERSION = 4;

    static CommittedOffset of(OffsetCommitValue value) {
        return new CommittedOffset(
                value.offset(),
                value.leaderEpoch(),
                value.metadata(),
                value.commitTimestamp(),
                value.expireTimestamp(),
                value.topicId());
    }

    boolean expires() {
        return expireTimestampMs != NONE;
    }

    /**
     * True if the offset's topic was deleted, and another topic now has its name.
     *
     * <p>The two topics have different ids. For a recent offset, the result is always false, because its topic may be
     * so new that the coordinator does not know it yet.
     */
    boolean isOfFormerTopic(Optional<TopicsView.Topic> current, long nowMs) {
        long ageMs = nowMs - commitTimestampMs;
        return isOfOtherTopicThan(current) && (ageMs < 0 || ageMs >= IMAGE_DELAY_MAX_MS);
    }

    boolean isOfOtherTopicThan(Optional<TopicsView.Topic> current) {
        return !topicId.equals(Uuid.ZERO)
                && current.isPresent()
                && !current.get().id().equals(topicId);
    }

    /** True if the offset's topic was deleted, or is so new that the coordinator does not know it yet. */
    boolean isOfUnknownTopic(TopicsView topics) {
        return !topicId.equals(Uuid.ZERO)
                && topics != TopicsView.NOTHING
                && topics.byId(topicId).isEmpty();
    }

    boolean isOfDeletedTopic(TopicsView topics, long nowMs) {
        return nowMs - commitTimestampMs >= IMAGE_DELAY_MAX_MS && isOfUnknownTopic(topics);
    }

    GroupEvent committed(OffsetCommitKey key) {
        OffsetCommitValue value = new OffsetCommitValue()
                .offset(offset)
                .leaderEpoch(leaderEpoch)
                .metadata(metadata)
                .commitTimestamp(commitTimestampMs)
                .expireTimestamp(expireTimestampMs)
                .topicId(topicId);
        // Only version 1 has a field for the expiry.
        return GroupEvent.stored(key, value, expires() ? VERSION_WITH_EXPIRY : VERSION);
    }

    static OffsetCommitKey key(String groupId, String topic, int partition) {
        return new OffsetCommitKey().group(groupId).topic(topic).partition(partition);
    }

    static GroupEvent removed(String groupId, String topic, int partition) {
        return GroupEvent.removed(key(groupId, topic, partition));
    }
}
