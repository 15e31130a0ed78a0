package io.ottla.broker.cli.backup.format;

import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.io.Uuid;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The things that a point lacks, even if it is complete.
 *
 * @param isTaken false for a point of release 1.1.0
 * @param neededIds the id of each topic that has a gap, by which a restore or the next run knows it in a cluster
 * @param users those with a password for SCRAM
 * @param schemaTopics the saved topics that show a sign of schemas. Empty if the run has not looked for such signs, as
 *     when the point has the schemas
 */
public record SavedStock(
        boolean isTaken,
        List<Gap> gaps,
        Map<String, Uuid> neededIds,
        List<String> users,
        Optional<List<String>> schemaTopics) {
    public static final SavedStock NONE = new SavedStock(false, List.of(), Map.of(), List.of(), Optional.empty());

    /** The times of the last points of topics that the cluster has lost all at once. */
    public List<Long> formerPointsMs() {
        return gaps.stream()
                .filter(gap -> gap.is(Gap.Kind.FORMER_TOPICS))
                .map(gap -> Long.valueOf(gap.subject()))
                .toList();
    }

    public SavedStock with(Gap gap) {
        return with(List.of(gap), Map.of());
    }

    /** @param topicIds of the topics that these gaps name */
    public SavedStock with(Collection<Gap> more, Map<String, Uuid> topicIds) {
        Map<String, Uuid> ids = new TreeMap<>(neededIds);
        ids.putAll(topicIds);
        return new SavedStock(
                isTaken, Stream.concat(gaps.stream(), more.stream()).distinct().toList(), ids, users, schemaTopics);
    }

    public SavedStock withSchemaTopics(List<String> topics) {
        return new SavedStock(isTaken, gaps, neededIds, users, Optional.of(topics));
    }

    JsonObject toJson() {
        JsonObject json = new JsonObject()
                .put("taken", isTaken)
                .put("gaps", gaps, Gap::toJson)
                .put("neededIds", JsonLines.of(neededIds))
                .putTexts("users", users);
        schemaTopics.ifPresent(topics -> json.putTexts("schemaTopics", topics));
        return json;
    }

    static SavedStock of(JsonFields json) {
        return new SavedStock(
                json.get("taken", Boolean.class),
                json.objects("gaps", Gap::of),
                JsonLines.map(json, "neededIds", Uuid::parse),
                json.texts("users"),
                json.has("schemaTopics") ? Optional.of(json.texts("schemaTopics")) : Optional.empty());
    }
}
