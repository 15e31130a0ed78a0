package io.ottla.broker.cli.backup.format;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;

/**
 * A partition in a point.
 *
 * @param copy the number that its extents have. A partition that is copied anew gets another
 * @param endOffset above {@link Tail#nextOffset} only if compaction has removed the log's last batches
 * @param bytes the size of all batches that the copy has ever got
 * @param open the transactions whose markers lie after the end
 */
public record SavedLog(long copy, long startOffset, long endOffset, long bytes, Tail tail, List<OpenTransaction> open) {
    /**
     * The facts by which the next run goes on.
     *
     * @param nextOffset the offset after the last saved batch
     * @param lastCrc that batch's own CRC
     * @param leaderEpoch the last epoch in which the leader was found to have that batch
     * @param freshMs the last time at which the copy had all records, or else the time of its beginning
     * @param hasCaughtUp false until the copy has had all records once
     * @param mayLackTombstones true once the copy has passed a gap too late
     */
    public record Tail(
            long nextOffset,
            int lastCrc,
            int leaderEpoch,
            long freshMs,
            boolean hasCaughtUp,
            boolean mayLackTombstones) {}

    public record OpenTransaction(long producerId, short producerEpoch, long firstOffset) {
        private JsonObject toJson() {
            return new JsonObject()
                    .put("producerId", producerId)
                    .put("producerEpoch", producerEpoch)
                    .put("first", firstOffset);
        }

        private static OpenTransaction of(JsonFields json) {
            return new OpenTransaction(
                    json.number("producerId"), (short) json.integer("producerEpoch"), json.number("first"));
        }
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("copy", copy)
                .put("start", startOffset)
                .put("end", endOffset)
                .put("bytes", bytes)
                .put("next", tail.nextOffset())
                .put("lastCrc", tail.lastCrc())
                .put("leaderEpoch", tail.leaderEpoch())
                .put("freshMs", tail.freshMs())
                .put("caughtUp", tail.hasCaughtUp())
                .put("slow", tail.mayLackTombstones())
                .put("open", open, OpenTransaction::toJson);
    }

    static SavedLog of(JsonFields json) {
        var tail = new Tail(
                json.number("next"),
                json.integer("lastCrc"),
                json.integer("leaderEpoch"),
                json.number("freshMs"),
                json.get("caughtUp", Boolean.class),
                json.has("slow") && json.get("slow", Boolean.class));
        return new SavedLog(
                json.number("copy"),
                json.number("start"),
                json.number("end"),
                json.number("bytes"),
                tail,
                JsonLines.list(json, "open", OpenTransaction::of));
    }
}
