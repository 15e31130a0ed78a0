package io.ottla.broker.schemas;

import io.ottla.schemas.topic.SchemaTopic;

/**
 * The topic up to an offset. All these records are committed.
 *
 * @param leader has confirmed that its log begins with these records
 * @param foundMark the last mark in a record that the reader has {@linkplain TopicReader#watchFor watched for}
 */
record Reading(Leader leader, long endOffset, SchemaTopic topic, long foundMark) {
    static final Reading NO_TOPIC = new Reading(Leader.NO_TOPIC, 0, SchemaTopic.EMPTY, Mark.NONE);
}
