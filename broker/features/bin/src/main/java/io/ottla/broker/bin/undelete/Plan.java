package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.coordinator.group.part.FormerOffset;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.TopicMirror;
import java.util.List;
import java.util.Map;

/** An undelete that has changed nothing yet, or one that was interrupted. */
public final class Plan {
    private final String name;
    private final TopicMirror.Source source;
    private final Map<String, String> settings;
    private final List<Choice> choices;
    private final Map<Integer, List<FormerOffset>> offsets;
    private final Remarks remarks;

    /**
     * @param losses what cannot come back. The user has to agree to these
     */
    public record Remarks(List<String> losses, List<String> notes) {}

    /**
     * @param choices none if an earlier attempt has created the topic
     * @param offsets by the partition of their coordinator
     */
    Plan(
            String name,
            TopicMirror.Source source,
            Map<String, String> settings,
            List<Choice> choices,
            Map<Integer, List<FormerOffset>> offsets,
            Remarks remarks) {
        this.name = name;
        this.source = source;
        this.settings = settings;
        this.choices = choices;
        this.offsets = offsets;
        this.remarks = remarks;
    }

    /** The name of the topic that gets the records. */
    public String name() {
        return name;
    }

    public Origin origin() {
        return Origin.of(source).orElseThrow();
    }

    public Remarks remarks() {
        return remarks;
    }

    /** True if an earlier attempt has created the topic. */
    public boolean isBegun() {
        return choices.isEmpty();
    }

    /** By the offsets, so too high after a compaction, or with transactions. 0 if the undelete has begun. */
    public long records() {
        return choices.stream().mapToLong(choice -> choice.offsets().count()).sum();
    }

    /** The groups that get their offsets back. */
    public List<String> groups() {
        return offsets.values().stream()
                .flatMap(List::stream)
                .map(FormerOffset::groupId)
                .distinct()
                .sorted()
                .toList();
    }

    /** Such as "the topic orders, with up to 12 records and the offsets of 2 groups". */
    public String summary() {
        String subject = origin().subject() + (name.equals(origin().topic()) ? "" : " as " + name);
        String ofGroups = "the offsets of " + Words.some(groups().size(), "group");
        return subject + ", with " + (isBegun() ? "" : "up to " + Words.some(records(), "record") + " and ") + ofGroups;
    }

    public JsonObject toJson() {
        JsonObject values = new JsonObject();
        settings.forEach(values::put);
        return origin().toJson()
                .put("as", name)
                .put("isBegun", isBegun())
                .put("partitionCount", choices.size())
                .put("recordCount", records())
                .put("settings", values)
                .putTexts("groups", groups())
                .putTexts("losses", remarks.losses());
    }

    TopicMirror.Source source() {
        return source;
    }

    Map<String, String> settings() {
        return settings;
    }

    List<Choice> choices() {
        return choices;
    }

    Map<Integer, List<FormerOffset>> offsets() {
        return offsets;
    }
}
