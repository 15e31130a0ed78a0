package io.ottla.broker.schemas;

import io.ottla.registry.topic.SchemaTopic;

/**
 * The topic up to an offset. All these records are committed.
 *
 * @param leader has confirmed that its log begins with these records
 * @param foundMark the last mark in a record that the reader has {@linkplain TopicReader#watchFor watched for}
 */
record Reading(Leader leader, long endOffset, SchemaTopic topic, LostIds lostIds, long foundMark) {
    static final Reading NO_TOPIC = withoutTopic(SchemaTopic.EMPTY);

    static Reading withoutTopic(SchemaTopic empty) {
        return new Reading(Leader.NO_TOPIC, 0, empty, LostIds.NONE, Mark.NONE);
    }

    /** The topic that requests are decided against. */
    SchemaTopic basis() {
        return lostIds.equals(LostIds.NONE) ? topic : topic.withoutIds(lostIds.floor(), lostIds.gap());
    }

    boolean hasBasisOf(Reading other) {
        return topic.equals(other.topic) && lostIds.equals(other.lostIds);
    }
}
