package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.request.Fields;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.io.Uuid;

/**
 * The part of a reset in one partition.
 *
 * @param from the group's offset at the time of the preview; {@link #NO_OFFSET} if it had none
 */
record OffsetStep(TopicPartition partition, Uuid topicId, long from, long to) {
    static final long NO_OFFSET = -1;

    static OffsetStep of(Fields row) throws Refusal {
        row.allow("topic", "topicId", "partition", "from", "to", "lag");
        var partition = new TopicPartition(row.text("topic"), (int) row.number("partition", 0, Integer.MAX_VALUE));
        long from = row.has("from") ? row.number("from", 0, Long.MAX_VALUE) : NO_OFFSET;
        try {
            return new OffsetStep(
                    partition, Uuid.parse(row.text("topicId")), from, row.number("to", 0, Long.MAX_VALUE));
        } catch (IllegalArgumentException e) {
            throw Refusal.wrong("topicId must be the one in the preview");
        }
    }

    JsonObject toJson(long endOffset) {
        return new JsonObject()
                .put("topic", partition.topic())
                .put("topicId", topicId.toString())
                .put("partition", partition.partition())
                .putKnown("from", from)
                .put("to", to)
                .put("lag", endOffset - to);
    }
}
