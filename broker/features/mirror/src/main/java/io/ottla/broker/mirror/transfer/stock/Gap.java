package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A thing of the source that applications may need, and that a mirror, a point or a restore lacks.
 * The operator accepts it by its name.
 *
 * @param name the id of its {@link Kind}, and for most kinds a colon and its subject. Several gaps may share a name
 * @param topics the {@link Concerned} topics. A promotion or restore of all topics has to do with all gaps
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
        USER,
        HIDDEN_SCHEMAS,
        UNMATCHED_TOPICS,
        FORMER_TOPICS,
        QUOTAS,
        PASSWORDS,
        DELAYED,
        TOMBSTONES,
        RIGHTS,
        UNCHECKED,
        UNLISTED_GROUPS,
        FSYNC,
        DENIED_TOPIC,
        DENIED_GROUP,
        MIRROR_BEHIND,
        UNWATCHED;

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
                case TOPIC,
                        HIDDEN_TOPICS,
                        HIDDEN_CHANGELOGS,
                        UNMATCHED_GROUPS,
                        ACLS,
                        USER,
                        HIDDEN_SCHEMAS,
                        UNMATCHED_TOPICS,
                        FORMER_TOPICS,
                        QUOTAS,
                        PASSWORDS,
                        DELAYED,
                        TOMBSTONES,
                        RIGHTS,
                        UNCHECKED,
                        UNLISTED_GROUPS,
                        FSYNC,
                        DENIED_TOPIC,
                        DENIED_GROUP,
                        MIRROR_BEHIND,
                        UNWATCHED -> false;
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

    public boolean is(Kind other) {
        return kind().equals(other.id());
    }

    /** The topic, group or user in its name; empty for a kind with only one gap. */
    public String subject() {
        return URLDecoder.decode(name.substring(Math.min(name.length(), kind().length() + 1)), StandardCharsets.UTF_8);
    }

    public boolean concerns(Collection<String> some) {
        return !some.isEmpty() && Concerned.isAnyOf(some, topics);
    }

    /** The same gap, for a command that has other means. */
    public Gap advising(String other) {
        return new Gap(name, topics, sentence, other);
    }

    /** True for a gap that makes a backup's point incomplete, unless it is accepted. */
    public boolean spoilsPoint() {
        return is(Kind.DENIED_TOPIC) || is(Kind.DENIED_GROUP) || is(Kind.MIRROR_BEHIND) || is(Kind.DELAYED);
    }

    /** True for a mirror's gap of which {@code ottla status} warns. */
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

    public static Gap of(JsonFields json) {
        return new Gap(json.text("name"), json.texts("topics"), json.text("problem"), json.text("advice"));
    }
}
