package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * What has arrived from a source, besides the records, and what has not.
 *
 * @param ageMs the time since the beginning of the round that took it; -1 before the first
 * @param topics the mirrors that it covers
 * @param groups the groups whose offsets are copied
 * @param configuredGroups the groups whose settings are copied
 * @param acls the number of the source's ACLs that this cluster has
 * @param remarks sentences on differences that applications can live with
 */
public record Stock(
        long ageMs,
        List<String> topics,
        List<Entry> groups,
        List<Entry> configuredGroups,
        int acls,
        List<Gap> gaps,
        List<Entry> remarks) {
    public static final Stock NONE = new Stock(-1, List.of(), List.of(), List.of(), 0, List.of(), List.of());

    /** A name or a sentence, with the mirrors whose promotion it concerns. */
    public record Entry(String text, List<String> topics) {
        JsonObject toJson() {
            return new JsonObject().put("text", text).putTexts("topics", topics);
        }

        static Entry of(JsonFields json) {
            return new Entry(json.text("text"), json.texts("topics"));
        }
    }

    public Stock aged(long newAgeMs) {
        return new Stock(newAgeMs, topics, groups, configuredGroups, acls, gaps, remarks);
    }

    /** True if it was taken within this time. */
    public boolean isWithin(long ms) {
        return ageMs >= 0 && ageMs <= ms;
    }

    /** The part that concerns a promotion of only these topics. */
    public Stock about(Collection<String> some) {
        Predicate<List<String>> concerns = own -> Concerned.isAnyOf(some, own);
        Predicate<Entry> isKept = entry -> concerns.test(entry.topics());
        return new Stock(
                ageMs,
                topics.stream().filter(some::contains).toList(),
                groups.stream().filter(isKept).toList(),
                configuredGroups.stream().filter(isKept).toList(),
                acls,
                gaps.stream().filter(gap -> concerns.test(gap.topics())).toList(),
                remarks.stream().filter(isKept).toList());
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("ageMs", ageMs)
                .putTexts("topics", topics)
                .put("groups", groups, Entry::toJson)
                .put("configuredGroups", configuredGroups, Entry::toJson)
                .put("acls", acls)
                .put("gaps", gaps, Gap::toJson)
                .put("remarks", remarks, Entry::toJson);
    }

    public static Stock of(JsonFields json) {
        return new Stock(
                json.number("ageMs"),
                json.texts("topics"),
                json.objects("groups", Entry::of),
                json.objects("configuredGroups", Entry::of),
                json.integer("acls"),
                json.objects("gaps", Gap::of),
                json.objects("remarks", Entry::of));
    }
}
