package io.ottla.controller.team;

import io.ottla.controller.decide.SchemasTopic;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.LetterTopics;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the team of a topic. A topic belongs to one team, that with the longest matching prefix: {@code payroll.jobs}
 * counts for {@code payroll.}, and not for {@code pay}. The brokers' own topics belong to no team. Immutable.
 */
public record Teams(NavigableMap<String, Team> byPrefix) {
    public static final Teams NONE = new Teams(Collections.emptyNavigableMap());

    public static Teams of(Collection<Team> teams) {
        NavigableMap<String, Team> byPrefix = new TreeMap<>();
        teams.forEach(team -> byPrefix.put(team.prefix(), team));
        return new Teams(Collections.unmodifiableNavigableMap(byPrefix));
    }

    /** Reads all stored teams, so keep the result for a whole request. */
    public static Teams in(ClusterImage image) {
        List<Team> teams = new ArrayList<>();
        for (var setting : startingWith(Team.KEY, image.configs().ofCluster()).entrySet()) {
            Team.ofSetting(setting.getKey(), setting.getValue()).ifPresent(teams::add);
        }
        return teams.isEmpty() ? NONE : of(teams);
    }

    public Collection<Team> all() {
        return byPrefix.values();
    }

    public Optional<Team> teamOf(String topic) {
        if (byPrefix.isEmpty() || TopicNames.isKeptByBrokers(topic) || topic.equals(SchemasTopic.NAME)) {
            return Optional.empty();
        }
        String start = topic;
        for (String prefix = byPrefix.floorKey(start); prefix != null; prefix = byPrefix.floorKey(start)) {
            if (start.startsWith(prefix)) {
                return Optional.of(byPrefix.get(prefix));
            }
            // A shorter prefix of the topic sorts before this one, and so begins it too.
            start = start.substring(0, Arrays.mismatch(start.toCharArray(), prefix.toCharArray()));
        }
        return Optional.empty();
    }

    /** Like {@link #teamOf}, but dead letters without a team have that of their source. They count for no limit of it. */
    public Optional<Team> responsibleFor(String topic) {
        return teamOf(topic)
                .or(() -> LetterTopics.includes(topic)
                        ? LetterTopics.sourceOf(topic, Collections.emptyNavigableSet())
                                .flatMap(this::teamOf)
                        : Optional.empty());
    }

    public Optional<String> ownerOf(String topic) {
        return responsibleFor(topic).map(Team::owner);
    }

    /** A group whose id begins with a team's prefix belongs to that team, whatever it reads. */
    public Optional<String> ownerOfGroup(String id) {
        return teamOf(id).map(Team::owner);
    }

    /** Returns the topics of one of these teams. Visits only the topics with its prefix. */
    public List<TopicImage> topicsOf(Team team, TopicsImage topics) {
        return startingWith(team.prefix(), topics.byName()).values().stream()
                .filter(topic -> teamOf(topic.name()).filter(team::equals).isPresent())
                .toList();
    }

    private static <V> SortedMap<String, V> startingWith(String prefix, SortedMap<String, V> all) {
        return all.subMap(prefix, prefix + Character.MAX_VALUE);
    }
}
