package io.ottla.broker.cli.backup.format;

import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The state of a cluster at one time. A checkpoint of an unfinished run has the same form. The lines are:
 *
 * <pre>
 *   the outline, with nextCopy and repackedMs
 *   the ACLs and quotas
 *   each topic, followed by a line for each of its partitions
 *   each group
 * </pre>
 *
 * @param nextCopy no extent of the point's indexes has this number, or a higher one
 * @param repackedMs the last time at which its indexes were rid of deleted records
 */
public record Point(
        Outline outline,
        long nextCopy,
        long repackedMs,
        SavedAccess access,
        List<SavedTopic> topics,
        List<SavedGroup> groups) {
    /** The state from which a first run goes on. */
    public static Point empty(long timeMs) {
        var outline = new Outline(timeMs, Overrun.NONE, Map.of(), 0, List.of(), List.of(), List.of(), SavedStock.NONE);
        return new Point(outline, 0, timeMs, SavedAccess.UNKNOWN, List.of(), List.of());
    }

    public byte[] toBytes() {
        JsonObject first = outline.toJson().put("nextCopy", nextCopy).put("repackedMs", repackedMs);
        Stream<JsonObject> ofTopics = topics.stream()
                .flatMap(topic -> Stream.concat(
                        Stream.of(topic.facts().toJson()), topic.logs().stream().map(SavedLog::toJson)));
        Stream<JsonObject> ofGroups = groups.stream().map(SavedGroup::toJson);
        return JsonLines.pack(Stream.concat(Stream.of(first, access.toJson()), Stream.concat(ofTopics, ofGroups)));
    }

    /** @throws IllegalArgumentException when the bytes are damaged */
    public static Point parse(byte[] bytes) {
        return JsonLines.read(bytes, Point::of);
    }

    private static Point of(Iterator<JsonFields> lines) {
        JsonFields first = lines.next();
        Outline outline = Outline.of(first);
        SavedAccess access = SavedAccess.of(lines.next());
        SharedMaps maps = new SharedMaps();
        List<SavedTopic> topics = new ArrayList<>();
        while (topics.size() < outline.topicIds().size()) {
            TopicFacts facts = TopicFacts.of(lines.next(), maps);
            topics.add(new SavedTopic(
                    facts,
                    Stream.generate(lines::next)
                            .limit(facts.partitions())
                            .map(SavedLog::of)
                            .toList()));
        }
        List<SavedGroup> groups = new ArrayList<>();
        Map<TopicPartition, GroupOffsets.Offset> known = new HashMap<>();
        lines.forEachRemaining(line -> groups.add(SavedGroup.of(line, known)));
        return new Point(outline, first.number("nextCopy"), first.number("repackedMs"), access, topics, groups);
    }
}
