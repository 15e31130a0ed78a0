package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.NeededTopics;
import io.ottla.broker.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the source's topics that have no mirror, and tells those apart that the readers of the mirrors need. For one use. */
final class LeftTopics {
    /** Each gap repeats its advice, so that names no more topics than fit into this. */
    private static final int NAMED_CHARACTERS_MAX = 2_000;

    private final Round round;
    private final SourceGroups groups;
    private final Map<String, NeededTopics.Need> needs = new TreeMap<>();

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
        needs.putAll(NeededTopics.among(left, round.followedTopics(), groups.readers(), deadLetterTopics));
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

    private void noteChosen(String name) {
        Set<String> mirrors = needs.containsKey(name) ? needs.get(name).concerned() : Set.of();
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
        round.findings.lack(needs.get(name).gap("is not copied", advice));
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
