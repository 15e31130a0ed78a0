package io.ottla.broker.mirror.report;

import io.ottla.storage.json.JsonFields;
import io.ottla.storage.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A thing of the source that applications may need, and that this cluster lacks. A planned promotion refuses until it
 * has arrived, or the operator accepts its name.
 *
 * @param name the id of its {@link Kind}, and for most kinds a colon and its subject. Several gaps may share a name
 * @param topics the {@link Concerned} mirrors. The promotion of the whole source has to do with all gaps
 * @param sentence says what is missing
 * @param advice says how to make it arrive
 */
public record Gap(String name, List<String> topics, String sentence, String advice) {
    /** The sorts of gaps. */
    public enum Kind {
        TOPIC,
        HIDDEN_TOPICS,
        HIDDEN_CHANGELOGS,
        GROUP,
        HIDDEN_GROUPS,
        UNMATCHED_GROUPS,
        SETTING,
        TOPIC_SETTINGS,
        GROUP_SETTINGS,
        ACLS,
        USER;

        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** @param subject empty for a kind with only one gap. It is encoded, since a group's id may have commas */
        public Gap gap(String subject, Collection<String> topics, String sentence, String advice) {
            String name = subject.isEmpty() ? id() : id() + ":" + URLEncoder.encode(subject, StandardCharsets.UTF_8);
            return new Gap(name, Concerned.of(topics), sentence, advice);
        }

        /** The kind in a gap's name. */
        public static Optional<Kind> in(String name) {
            return Arrays.stream(values())
                    .filter(kind -> kind.id().equals(kindIn(name)))
                    .findFirst();
        }

        /** True if the copying fails at something that was ordered. The other gaps may be the operator's choice. */
        boolean isFault() {
            return switch (this) {
                case GROUP, HIDDEN_GROUPS, SETTING, TOPIC_SETTINGS, GROUP_SETTINGS -> true;
                case TOPIC, HIDDEN_TOPICS, HIDDEN_CHANGELOGS, UNMATCHED_GROUPS, ACLS, USER -> false;
            };
        }
    }

    private static String kindIn(String name) {
        return name.split(":", 2)[0];
    }

    /** The id of its kind. A later release may know more kinds than this one. */
    public String kind() {
        return kindIn(name);
    }

    /** True for a gap of which {@code ottla status} warns. */
    public boolean isFault() {
        return Kind.in(name).filter(Kind::isFault).isPresent();
    }

    /** @param accepted names of gaps, or ids of whole kinds */
    public boolean isAmong(Set<String> accepted) {
        return accepted.contains(name) || accepted.contains(kind());
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("name", name)
                .putTexts("topics", topics)
                .put("problem", sentence)
                .put("advice", advice);
    }

    static Gap of(JsonFields json) {
        return new Gap(json.text("name"), MirrorField.texts(json, "topics"), json.text("problem"), json.text("advice"));
    }
}
