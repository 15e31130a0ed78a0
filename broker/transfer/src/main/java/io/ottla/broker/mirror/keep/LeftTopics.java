package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.report.Concerned;
import io.ottla.broker.mirror.report.Gap;
import io.ottla.broker.observe.status.Names;
import io.ottla.schemas.topic.SchemaTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the source's topics that have no mirror, and tells those apart that the readers of the mirrors need. For one use. */
final class LeftTopics {
    /** The ends that Kafka Streams gives its internal topics. Those in "-topic" belong to joins by a foreign key. */
    private static final Pattern OF_STREAMS = Pattern.compile(
            ".+-(changelog|repartition|subscription-(registration|response)-topic|SUBSCRIPTION-[A-Z]+-\\d+-topic)");

    /** Each gap repeats its advice, so that names no more topics than fit into this. */
    private static final int NAMED_CHARACTERS_MAX = 2_000;

    private final Round round;
    private final SourceGroups groups;
    private final Map<String, Need> needs = new TreeMap<>();

    /** @param mirrors those whose promotion needs the topic */
    private record Need(String reason, Set<String> mirrors) {}

    LeftTopics(Round round, SourceGroups groups) {
        this.round = round;
        this.groups = groups;
    }

    /** @param deadLetterTopics by group */
    void find(Map<String, String> deadLetterTopics) {
        List<String> left = round.sourceTopics().stream()
                .map(topic -> topic.name())
                .filter(name -> !name.startsWith("__") && !hasMirror(name))
                .toList();
        findNeeds(left, deadLetterTopics);
        Predicate<String> isWanted = round.choice.wantedTopics();
        // A start refuses a name that is taken here, and the operator may want to keep that topic.
        List<String> free = left.stream()
                .filter(name -> needs.containsKey(name) && !isWanted.test(name) && round.topic(name) == null)
                .toList();
        String widening = adviceToAdd(free);
        List<String> others = new ArrayList<>();
        for (String name : left) {
            if (isWanted.test(name)) {
                noteChosen(name);
            } else if (needs.containsKey(name)) {
                noteNeeded(name, round.topic(name) == null ? widening : adviceToReplace(name));
            } else {
                others.add(name);
            }
        }
        if (!others.isEmpty()) {
            round.findings.remark(List.of(), "these topics of the source are not copied: " + Names.shown(others));
        }
    }

    /** The same cluster may be a source under two names. */
    private boolean hasMirror(String name) {
        return round.mirrors.containsKey(name)
                || (round.topic(name) != null
                        && round.view
                                .settingsOf(name)
                                .mirror()
                                .filter(mirror -> mirror.source().clusterId().equals(round.metadata.clusterId()))
                                .isPresent());
    }

    private void findNeeds(List<String> left, Map<String, String> deadLetterTopics) {
        Map<String, SourceGroups.Group> readers = new HashMap<>();
        groups.all().stream()
                .filter(group -> !group.topics().isEmpty())
                .forEach(group -> readers.put(group.id(), group));
        Set<String> ids = groups.ids();
        for (String name : left) {
            applicationOf(name, ids)
                    .map(readers::get)
                    .ifPresent(group -> need(name, "belongs to the Streams application " + group.id(), group.topics()));
        }
        for (SourceGroups.Group group : groups.all()) {
            if (readers.containsKey(group.id())) {
                group.otherTopics().forEach(name -> need(name, "is read by the group " + group.id(), group.topics()));
                Optional.ofNullable(deadLetterTopics.get(group.id()))
                        .ifPresent(name -> need(
                                name.strip(), "takes the dead letters of the group " + group.id(), group.topics()));
            }
        }
        // A registry here may have the same ids for other schemas.
        if (!round.followedTopics().isEmpty()) {
            need(SchemaTopic.NAME, "has the schemas of a registry", round.followedTopics());
        }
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

    private void need(String topic, String reason, Collection<String> mirrors) {
        Set<String> concerned = needs.computeIfAbsent(topic, any -> new Need(reason, new TreeSet<>()))
                .mirrors();
        mirrors.stream()
                .takeWhile(any -> concerned.size() <= Concerned.NAMED_MAX)
                .forEach(concerned::add);
    }

    private void noteChosen(String name) {
        Set<String> mirrors = needs.containsKey(name) ? needs.get(name).mirrors() : Set.of();
        if (round.topic(name) != null) {
            round.findings.lack(Gap.Kind.TOPIC.gap(
                    name,
                    mirrors,
                    TopicCopies.describeClash(name),
                    "Save the records that only this cluster has. Then delete the topic here, and it is copied."));
        } else if (!mirrors.isEmpty()) {
            // Its mirror is about to be created, or the round's problems say why it is not.
            round.findings.doubt();
        }
    }

    private void noteNeeded(String name, String advice) {
        Need need = needs.get(name);
        round.findings.lack(Gap.Kind.TOPIC.gap(
                name, need.mirrors(), "the topic " + name + " is not copied, but " + need.reason(), advice));
    }

    private String adviceToAdd(List<String> names) {
        return names.stream().mapToInt(String::length).sum() > NAMED_CHARACTERS_MAX
                ? "Repeat 'ottla mirror start' with all its options, and with a --topics that matches these too."
                : "Run: " + startWith(names);
    }

    private String adviceToReplace(String name) {
        return "Delete the topic of that name here, unless its records are needed. Then run: "
                + startWith(List.of(name));
    }

    private String startWith(List<String> names) {
        return new StartCommand(round.sourceName, round.choice).withTopics(names);
    }
}
