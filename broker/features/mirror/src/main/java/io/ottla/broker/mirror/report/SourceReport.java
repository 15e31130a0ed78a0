package io.ottla.broker.mirror.report;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One broker's view of one source.
 *
 * @param pattern the topics that become mirrors; empty if no more do
 * @param partitions those that this broker leads
 * @param keeper empty unless this broker copies the topics and offsets
 */
public record SourceReport(
        String name, String pattern, List<PartitionReport> partitions, Optional<KeeperReport> keeper) {
    /** @param seesAll whether the viewer may know the names of all topics and groups of the source */
    public SourceReport shown(Predicate<String> seesTopic, boolean seesAll) {
        Map<String, Boolean> isSeen = new HashMap<>();
        return new SourceReport(
                name,
                seesAll ? pattern : "",
                partitions.stream()
                        .filter(one -> isSeen.computeIfAbsent(one.partition().topic(), seesTopic::test))
                        .toList(),
                keeper.map(all -> seesAll ? all : KeeperReport.BEFORE_FIRST_ROUND.aged(all.roundAgeMs())));
    }

    JsonObject toJson() {
        JsonObject json = new JsonObject()
                .put("name", name)
                .put("pattern", pattern)
                .put("partitions", partitions, PartitionReport::toJson);
        return keeper.isPresent() ? json.put("keeper", keeper.get().toJson()) : json;
    }

    static SourceReport of(JsonFields json) {
        return new SourceReport(
                json.text("name"),
                json.text("pattern"),
                json.objects("partitions", PartitionReport::of),
                json.has("keeper") ? Optional.of(KeeperReport.of(json.object("keeper"))) : Optional.empty());
    }
}
