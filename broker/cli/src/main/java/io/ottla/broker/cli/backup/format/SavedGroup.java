package io.ottla.broker.cli.backup.format;

import io.ottla.broker.mirror.transfer.stock.ReadingGroup;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** @param offsets each has both the name and the id of its topic */
public record SavedGroup(String id, boolean isShare, List<GroupOffsets.Offset> offsets, Map<String, String> settings) {
    /** The topic for dead letters of each group that has one. */
    public static Map<String, String> deadLetterTopicsOf(List<SavedGroup> groups) {
        Map<String, String> topics = new TreeMap<>();
        groups.forEach(group -> topics.compute(group.id, (id, none) -> group.settings.get(ReadingGroup.DEAD_LETTERS)));
        return topics;
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("group", id)
                .put("share", isShare)
                .put("offsets", offsets, SavedGroup::jsonOf)
                .put("settings", JsonLines.of(settings));
    }

    private static JsonObject jsonOf(GroupOffsets.Offset offset) {
        return new JsonObject()
                .put("topic", offset.partition().topic())
                .put("id", offset.topicId().toString())
                .put("partition", offset.partition().partition())
                .put("offset", offset.next())
                .put("metadata", Objects.requireNonNullElse(offset.metadata(), ""));
    }

    /** @param known the first offset of each partition. Later ones share its names, which would triple their heap */
    static SavedGroup of(JsonFields json, Map<TopicPartition, GroupOffsets.Offset> known) {
        return new SavedGroup(
                json.text("group"),
                json.get("share", Boolean.class),
                JsonLines.list(json, "offsets", offset -> shared(offsetOf(offset), known)),
                JsonLines.map(json, "settings", text -> text));
    }

    private static GroupOffsets.Offset shared(
            GroupOffsets.Offset offset, Map<TopicPartition, GroupOffsets.Offset> known) {
        GroupOffsets.Offset first = known.computeIfAbsent(offset.partition(), partition -> offset);
        return first.topicId().equals(offset.topicId())
                ? new GroupOffsets.Offset(
                        first.partition(),
                        first.topicId(),
                        offset.next(),
                        offset.metadata().intern())
                : offset;
    }

    private static GroupOffsets.Offset offsetOf(JsonFields json) {
        var partition = new TopicPartition(json.text("topic").intern(), json.integer("partition"));
        return new GroupOffsets.Offset(
                partition, Uuid.parse(json.text("id")), json.number("offset"), json.text("metadata"));
    }
}
