package io.ottla.broker.mirror.report;

import io.ottla.broker.mirror.transfer.stock.Stock;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of the copying of topics, settings and offsets. One broker of the cluster does this, in rounds.
 *
 * @param roundAgeMs the time since the beginning of the last round that the source has answered; -1 before the first
 * @param unsettledTopics those that were not yet like the source's in that round: in partitions, records or offsets
 * @param activeGroups the groups that read a mirror's topics, and have members at the source
 * @param leftRecords for each promoted topic, the number of records that only the source has
 * @param problems a sentence for each thing that could not be copied
 * @param stock empty unless it was asked for, by a user who may see it. Release 1.0.0 takes none
 */
public record KeeperReport(
        long roundAgeMs,
        List<String> unsettledTopics,
        List<String> activeGroups,
        Map<String, Long> leftRecords,
        List<String> problems,
        Optional<Stock> stock) {
    public static final KeeperReport BEFORE_FIRST_ROUND =
            new KeeperReport(-1, List.of(), List.of(), Map.of(), List.of(), Optional.empty());

    public KeeperReport aged(long ageMs) {
        return new KeeperReport(ageMs, unsettledTopics, activeGroups, leftRecords, problems, stock);
    }

    public KeeperReport with(List<String> newProblems) {
        return new KeeperReport(roundAgeMs, unsettledTopics, activeGroups, leftRecords, newProblems, stock);
    }

    public KeeperReport with(Stock newStock) {
        return new KeeperReport(
                roundAgeMs, unsettledTopics, activeGroups, leftRecords, problems, Optional.of(newStock));
    }

    JsonObject toJson() {
        JsonObject left = new JsonObject();
        leftRecords.forEach(left::put);
        JsonObject json = new JsonObject()
                .put("roundAgeMs", roundAgeMs)
                .putTexts("unsettledTopics", unsettledTopics)
                .putTexts("activeGroups", activeGroups)
                .put("leftRecords", left)
                .putTexts("problems", problems);
        return stock.isPresent() ? json.put("stock", stock.get().toJson()) : json;
    }

    static KeeperReport of(JsonFields json) {
        Map<String, Long> left = new TreeMap<>();
        json.object("leftRecords").values().forEach((topic, count) -> left.put((String) topic, (Long) count));
        return new KeeperReport(
                json.number("roundAgeMs"),
                json.texts("unsettledTopics"),
                json.texts("activeGroups"),
                left,
                json.texts("problems"),
                json.has("stock") ? Optional.of(Stock.of(json.object("stock"))) : Optional.empty());
    }
}
