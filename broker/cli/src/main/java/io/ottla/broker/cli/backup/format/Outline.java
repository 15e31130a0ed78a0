package io.ottla.broker.cli.backup.format;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;

/**
 * The first line of a point. It suffices to list, choose and prune points.
 *
 * @param topicIds by the topics' names
 * @param incompleteTopics those that lack records from before the point's time, or that could not be saved at all
 * @param problems the reasons why the point is incomplete
 */
public record Outline(
        long timeMs,
        Overrun overrun,
        Map<String, Uuid> topicIds,
        int partitions,
        List<Index> indexes,
        List<String> incompleteTopics,
        List<String> problems,
        SavedStock stock) {
    /** Stands among the incomplete topics if the groups could not be read. */
    public static final String GROUPS = "__consumer_offsets";

    /** @throws IllegalArgumentException when any part of the point is damaged */
    public static Outline parse(byte[] point) {
        return JsonLines.read(point, lines -> of(lines.next()));
    }

    public boolean isComplete() {
        return problems.isEmpty();
    }

    /** The time after which none of the point's records was written. */
    public long endMs() {
        return timeMs + overrun.ms();
    }

    /** The value of {@code --to-datetime} that takes this point with all its records. */
    public long selectingMs() {
        return overrun.topics().isEmpty() ? timeMs : endMs();
    }

    /** The size of the point's packs. Other points share most of them. */
    public long bytes() {
        return indexes.stream().mapToLong(Index::packBytes).sum();
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("timeMs", timeMs)
                .put("overrun", overrun.toJson())
                .put("topics", JsonLines.of(topicIds))
                .put("partitions", partitions)
                .put("indexes", indexes, Index::toJson)
                .putTexts("incompleteTopics", incompleteTopics)
                .putTexts("problems", problems)
                .put("stock", stock.toJson());
    }

    static Outline of(JsonFields json) {
        return new Outline(
                json.number("timeMs"),
                json.has("overrun") ? Overrun.of(json.object("overrun")) : Overrun.NONE,
                JsonLines.map(json, "topics", Uuid::parse),
                json.integer("partitions"),
                JsonLines.list(json, "indexes", Index::of),
                JsonLines.texts(json, "incompleteTopics"),
                JsonLines.texts(json, "problems"),
                json.has("stock") ? SavedStock.of(json.object("stock")) : SavedStock.NONE);
    }
}
