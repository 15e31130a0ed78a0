package io.ottla.broker.mirror.report;

import io.ottla.storage.json.JsonFields;
import io.ottla.storage.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state of the copying of topics, settings and offsets. One broker of the cluster does this, in rounds.
 *
 * @param roundAgeMs the time since the beginning of the last round that the source has answered; -1 before the first
 * @param unsettledTopics those that were not yet like the source's in that round: in partitions, records or offsets
 * @param activeGroups the groups that read a mirror's topics, and have members at the source
 * @param leftRecords for each promoted topic, the number of records that only the source has
 * @param problems a sentence for each thing that could not be copied
 */
public record KeeperReport(
        long roundAgeMs,
        List<String> unsettledTopics,
        List<String> activeGroups,
        Map<String, Long> leftRecords,
        List<String> problems) {
    public static final KeeperReport BEFORE_FIRST_ROUND =
            new KeeperReport(-1, List.of(), List.of(), Map.of(), List.of());

    public KeeperReport aged(long ageMs) {
        return new KeeperReport(ageMs, unsettledTopics, activeGroups, leftRecords, problems);
    }

    public KeeperReport with(List<String> newProblems) {
        return new KeeperReport(roundAgeMs, unsettledTopics, activeGroups, leftRecords, newProblems);
    }

    JsonObject toJson() {
        JsonObject left = new JsonObject();
        leftRecords.forEach(left::put);
        return new JsonObject()
                .put("roundAgeMs", roundAgeMs)
                .putTexts("unsettledTopics", unsettledTopics)
                .putTexts("activeGroups", activeGroups)
                .put("leftRecords", left)
                .putTexts("problems", problems);
    }

    static KeeperReport of(JsonFields json) {
        Map<String, Long> left = new TreeMap<>();
        json.object("leftRecords").values().forEach((topic, count) -> left.put((String) topic, (Long) count));
        return new KeeperReport(
                json.number("roundAgeMs"),
                MirrorField.texts(json, "unsettledTopics"),
                MirrorField.texts(json, "activeGroups"),
                left,
                MirrorField.texts(json, "problems"));
    }
}
