package io.ottla.broker.security.audit;

import io.ottla.broker.text.json.JsonObject;
import java.util.Map;

/** The lines about a group of any type. Offsets are given by the numbers of their partitions. */
public record GroupLines(Actor actor, String groupId) {
    /** @param from the former offsets, as far as they are known */
    public AuditLine offsetsSet(String topic, Map<Integer, Long> from, Map<Integer, Long> to) {
        return line("offsets-set").with("topic", topic).with("from", json(from)).with("to", json(to));
    }

    public AuditLine offsetsDeleted(String topic, Map<Integer, Long> from) {
        return line("offsets-deleted").with("topic", topic).with("from", json(from));
    }

    public AuditLine deleted() {
        return line("group-deleted");
    }

    private AuditLine line(String change) {
        return actor.did(change).with("group", groupId);
    }

    private static JsonObject json(Map<Integer, Long> offsets) {
        JsonObject json = new JsonObject();
        offsets.forEach((partition, offset) -> json.put(partition.toString(), offset.longValue()));
        return json;
    }
}
