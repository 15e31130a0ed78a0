package io.ottla.broker.mirror.report;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import java.util.Optional;

/**
 * The state of one partition of a mirror, as its leader sees it.
 *
 * @param endOffset the mirror's high watermark
 * @param sourceEndOffset the source's, when it last answered; -1 if it has not answered this leader
 * @param checkedEpoch the source's leader epoch in which its log continues the mirror's; -1 while that is unknown
 * @param lagMs the mirror has all that the source had committed this long ago
 * @param isFirstCopy true until the mirror is known to have caught up once. Until then, {@code lagMs} is only its age
 * @param copiesWaiting true if the topic is delayed, and the source also sends its records that are not yet due
 * @param lastTimestampMs that of the log's last records when this leader began; -1 if it had none
 * @param missedOffsets the offsets that the source deleted before this leader could copy them
 * @param skippedOffsets the last offsets of a compacted source, for which it sends no records. A promotion skips them
 * @param stopped the id of a {@link StopReason}, or empty
 * @param fault why the copying waits at present, or empty
 */
public record PartitionReport(
        TopicPartition partition,
        long endOffset,
        long sourceEndOffset,
        int checkedEpoch,
        long lagMs,
        boolean isFirstCopy,
        boolean copiesWaiting,
        long lastTimestampMs,
        int openTransactions,
        long missedOffsets,
        long skippedOffsets,
        String stopped,
        String fault) {

    /** False until the source has answered this leader. Until then, the lag is only a guess. */
    public boolean hasReachedSource() {
        return sourceEndOffset >= 0;
    }

    public long lagRecords() {
        return Math.max(0, sourceEndOffset - endOffset);
    }

    /** The words for {@link #stopped} or {@link #fault}; empty if the copying works. */
    public Optional<String> trouble() {
        return stopped.isEmpty()
                ? Optional.of(fault).filter(text -> !text.isEmpty())
                : Optional.of("stopped as " + StopReason.describe(stopped));
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("topic", partition.topic())
                .put("partition", partition.partition())
                .put("endOffset", endOffset)
                .putKnown("sourceEndOffset", sourceEndOffset)
                .putKnown("checkedEpoch", checkedEpoch)
                .put("lagRecords", lagRecords())
                .put("lagMs", lagMs)
                .put("firstCopy", isFirstCopy)
                .put("copiesWaiting", copiesWaiting)
                .putKnown("lastTimestampMs", lastTimestampMs)
                .put("openTransactions", openTransactions)
                .put("missedOffsets", missedOffsets)
                .put("skippedOffsets", skippedOffsets)
                .put("stopped", stopped.isEmpty() ? null : stopped)
                .put("fault", fault.isEmpty() ? null : fault);
    }

    static PartitionReport of(JsonFields json) {
        return new PartitionReport(
                new TopicPartition(json.text("topic"), json.integer("partition")),
                json.number("endOffset"),
                json.values().get("sourceEndOffset") instanceof Long known ? known : -1,
                json.values().get("checkedEpoch") instanceof Long epoch ? epoch.intValue() : -1,
                json.number("lagMs"),
                Boolean.TRUE.equals(json.values().get("firstCopy")),
                Boolean.TRUE.equals(json.values().get("copiesWaiting")),
                json.values().get("lastTimestampMs") instanceof Long ms ? ms : -1,
                json.integer("openTransactions"),
                json.number("missedOffsets"),
                json.values().get("skippedOffsets") instanceof Long skipped ? skipped : 0,
                json.values().get("stopped") instanceof String reason ? reason : "",
                json.values().get("fault") instanceof String reason ? reason : "");
    }
}
