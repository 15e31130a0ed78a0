package io.ottla.broker.mirror.transfer.stock;

import io.ottla.controller.image.LetterTopics;
import io.ottla.registry.topic.SchemaTopic;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the topics that stay behind, though the readers of the carried ones need them. Pure. */
public final class NeededTopics {
    /** The ends that Kafka Streams gives its internal topics. Those in "-topic" belong to joins by a foreign key. */
    private static final Pattern OF_STREAMS = Pattern.compile(
            ".+-(changelog|repartition|subscription-(registration|response)-topic|SUBSCRIPTION-[A-Z]+-\\d+-topic)");

    private final Set<String> left;
    private final Map<String, Need> needs = new TreeMap<>();

    /** @param concerned the carried topics whose readers need it */
    public record Need(String topic, String reason, Set<String> concerned) {
        /** @param fate such as "is not copied" */
        public Gap gap(String fate, String advice) {
            return Gap.Kind.TOPIC.gap(topic, concerned, "the topic " + topic + " " + fate + ", but " + reason, advice);
        }
    }

    private NeededTopics(Collection<String> left) {
        this.left = new TreeSet<>(left);
    }

    /**
     * Returns the needed topics among those that are left, by name.
     *
     * @param groups all of the source, also those that read no carried topic
     * @param deadLetterTopics by group
     */
    public static Map<String, Need> among(
            Collection<String> left,
            Collection<String> carried,
            List<ReadingGroup> groups,
            Map<String, String> deadLetterTopics) {
        NeededTopics found = new NeededTopics(left);
        Map<String, ReadingGroup> byId = new HashMap<>();
        groups.forEach(group -> byId.put(group.id(), group));
        for (String name : left) {
            applicationOf(name, byId.keySet())
                    .ifPresent(id -> found.need(
                            name,
                            "belongs to the Streams application " + id,
                            byId.get(id).topics()));
        }
        for (ReadingGroup group : groups) {
            group.otherTopics().forEach(name -> found.need(name, "is read by the group " + group.id(), group.topics()));
            found.need(
                    deadLetterTopics.getOrDefault(group.id(), "").strip(),
                    "takes the dead letters of the group " + group.id(),
                    group.topics());
        }
        found.needLettersOf(carried);
        // The target's registry may have the same ids for other schemas.
        found.need(SchemaTopic.NAME, "has the schemas of a registry", carried);
        return found.needs;
    }

    /** True for schemas and the state of Kafka Streams. Applications create such a topic anew, and compute wrong results. */
    public static boolean holdsState(String topic) {
        return topic.equals(SchemaTopic.NAME) || OF_STREAMS.matcher(topic).matches();
    }

    /** Of the groups {@code app} and {@code app-two}, the second has the topic {@code app-two-counts-changelog}. */
    private static Optional<String> applicationOf(String topic, Set<String> ids) {
        if (OF_STREAMS.matcher(topic).matches()) {
            for (int end = topic.lastIndexOf('-'); end > 0; end = topic.lastIndexOf('-', end - 1)) {
                if (ids.contains(topic.substring(0, end))) {
                    return Optional.of(topic.substring(0, end));
                }
            }
        }
        return Optional.empty();
    }

    private void needLettersOf(Collection<String> carried) {
        List<String> letters = left.stream().filter(LetterTopics::includes).toList();
        NavigableSet<String> sources = new TreeSet<>(letters.isEmpty() ? List.of() : carried);
        for (String name : letters) {
            LetterTopics.sourceOf(name, sources)
                    .filter(sources::contains)
                    .ifPresent(source -> need(name, "has the dead letters of " + source, List.of(source)));
        }
    }

    private void need(String topic, String reason, Collection<String> carried) {
        if (left.contains(topic) && !carried.isEmpty()) {
            Set<String> concerned = needs.computeIfAbsent(topic, any -> new Need(topic, reason, new TreeSet<>()))
                    .concerned();
            carried.stream()
                    .takeWhile(any -> concerned.size() <= Concerned.NAMED_MAX)
                    .forEach(concerned::add);
        }
    }
}
