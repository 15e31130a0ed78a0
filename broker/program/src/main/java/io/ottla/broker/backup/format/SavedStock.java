package io.ottla.broker.backup.format;

import io.ottla.broker.transfer.stock.Gap;
import io.ottla.storage.json.JsonFields;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The things that a point lacks, even if it is complete.
 *
 * @param isTaken false for a point of release 1.1.0
 * @param neededIds the id of each topic that has a gap, by which a restore knows it in a cluster
 * @param users those with a password for SCRAM
 */
public record SavedStock(boolean isTaken, List<Gap> gaps, Map<String, Uuid> neededIds, List<String> users) {
    public static final SavedStock NONE = new SavedStock(false, List.of(), Map.of(), List.of());

    /** The times of the last points of topics that the cluster has lost all at once. */
    public List<Long> formerPointsMs() {
        return gaps.stream()
                .filter(gap -> gap.is(Gap.Kind.FORMER_TOPICS))
                .map(gap -> Long.valueOf(gap.subject()))
                .toList();
    }

    public SavedStock with(Gap gap) {
        return new SavedStock(
                isTaken, Stream.concat(gaps.stream(), Stream.of(gap)).toList(), neededIds, users);
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("taken", isTaken)
                .put("gaps", gaps, Gap::toJson)
                .put("neededIds", JsonLines.of(neededIds))
                .putTexts("users", users);
    }

    static SavedStock of(JsonFields json) {
        return new SavedStock(
                json.get("taken", Boolean.class),
                json.objects("gaps", Gap::of),
                JsonLines.map(json, "neededIds", Uuid::parse),
                json.texts("users"));
    }
}
