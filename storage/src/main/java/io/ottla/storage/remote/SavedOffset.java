package io.ottla.storage.remote;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.io.Uuid;

/**
 * The offset at which a group goes on in a partition.
 *
 * @param leaderEpoch the partition's epoch when the offset was saved. The group has read no record of a later one
 */
public record SavedOffset(Group group, RemotePartition partition, long nextOffset, int leaderEpoch, String metadata) {

    public record Group(String id, boolean isShare) {}

    JsonObject toJson() {
        return new JsonObject()
                .put("group", group.id())
                .put("share", group.isShare())
                .put("topic", partition.topic())
                .put("topicId", partition.topicId().toString())
                .put("partition", partition.partition())
                .put("offset", nextOffset)
                .put("leaderEpoch", leaderEpoch)
                .put("metadata", metadata);
    }

    static SavedOffset of(JsonFields json) {
        return new SavedOffset(
                new Group(json.text("group"), json.get("share", Boolean.class)),
                new RemotePartition(json.text("topic"), Uuid.parse(json.text("topicId")), json.integer("partition")),
                json.number("offset"),
                json.integer("leaderEpoch"),
                json.text("metadata"));
    }
}
