package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.GroupNames;
import io.ottla.broker.mirror.transfer.GroupReader;
import io.ottla.broker.mirror.transfer.UnlistedGroups;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.mirror.transfer.stock.NameRange;
import io.ottla.broker.mirror.transfer.stock.ReadingGroup;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.Names;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the offsets that the source's groups have in the topics of mirrors. Works with Kafka 2.1 and later. */
final class SourceGroups {

    /** Kafka before 2.6 tells no state. */
    private static final Set<String> STATES_WITHOUT_MEMBERS = Set.of("", "Empty", "Dead");

    private final Round round;
    private final Map<Uuid, String> names = new HashMap<>();
    private final List<Group> found = new ArrayList<>();
    private final Set<String> unwanted = new TreeSet<>();
    private final Set<String> wantedIds = new HashSet<>();
    private final Set<String> seenIds = new HashSet<>();
    private boolean isComplete = true;

    /**
     * A group that the user has chosen.
     *
     * @param rows its offsets in mirrors that are not promoted. Each has its topic's name, and the id that it has here
     * @param topics the mirrors that it reads, and that still follow the source
     * @param otherTopics all others in which it has offsets
     */
    record Group(Groups.Listed listed, List<GroupOffsets.Row> rows, Set<String> topics, Set<String> otherTopics) {

        String id() {
            return listed.id();
        }

        boolean isShare() {
            return listed.isShare();
        }

        /** Kafka before 3.8 tells no type. */
        boolean isClassic() {
            return listed.type().isEmpty() || listed.type().equalsIgnoreCase("classic");
        }

        boolean isOfStreams() {
            return listed.type().equalsIgnoreCase("streams")
                    || rows.stream().map(GroupOffsets.Row::offset).anyMatch(ReadingGroup::isCommitOfStreams);
        }

        boolean hasOffsets() {
            return !topics.isEmpty() || !otherTopics.isEmpty();
        }
    }

    private SourceGroups(Round round) {
        this.round = round;
        round.sourceTopics().forEach(topic -> names.put(topic.topicId(), topic.name()));
    }

    /**
     * Leaves out the groups that cannot be read, and then notes all topics as unsettled.
     *
     * @param proves true if a stock or a promotion relies on the list
     * @param seenIds the groups that had offsets in earlier rounds. A source may stop listing a group when it stops
     */
    static SourceGroups read(Round round, boolean proves, Set<String> seenIds) {
        SourceGroups groups = new SourceGroups(round);
        Predicate<String> isWanted = BoundedPattern.of(round.choice.groups());
        GroupNames named = GroupNames.of(round.choice.groups());
        Set<String> knownIds = new TreeSet<>(named.names());
        seenIds.stream().filter(isWanted).forEach(knownIds::add);
        knownIds.remove(BackupMark.GROUP);
        var reader = new GroupReader(round.source, id -> groups.choose(id, isWanted), knownIds, groups::add);
        reader.read(round.metadata, proves)
                .forEach(doubt -> groups.failed("cannot read all groups of the source: " + doubt.getMessage()));
        groups.checkLeaders();
        if (!groups.unwanted.isEmpty()) {
            round.findings.remark(
                    round.followedTopics(),
                    "these groups of the source do not match --groups, and stay there: "
                            + Names.shown(groups.unwanted));
        }
        if (proves) {
            groups.checkUnlisted(reader.unlisted(), named);
        }
        if (!groups.isComplete) {
            groups.seenIds.addAll(seenIds);
        }
        return groups;
    }

    /** The groups for which the next round asks even if the source does not list them. */
    Set<String> seenIds() {
        return seenIds;
    }

    private void checkUnlisted(UnlistedGroups unlisted, GroupNames named) {
        // These are reported as hidden groups.
        wantedIds.addAll(unlisted.forbidden());
        try {
            boolean mayExist = unlisted.mayExist(round.metadata);
            // A full name was asked for, but a pattern finds only the listed groups, of which none is known to have
            // stopped.
            boolean mayMissStopped =
                    !named.areAll() && !unlisted.listsStoppedGroups() && UnlistedGroups.hasOffsetsTopic(round.metadata);
            if (!unwanted.isEmpty() || mayExist) {
                checkSpelling(range -> true);
            } else if (mayMissStopped) {
                checkSpelling(NameRange::isPrefix);
            }
            if (!named.areAll() && mayExist) {
                round.findings.lack(HiddenNames.Wording.OF_MIRROR.unlistedGroups(round.followedTopics()));
            }
        } catch (IOException failure) {
            failed("cannot read all groups of the source: " + failure.getMessage());
        }
    }

    /** A part of the pattern that matches no group may be misspelt, or meant for a group that is not listed. */
    private void checkSpelling(Predicate<NameRange> isChecked) {
        List<NameRange> unmatched = NameRange.of(round.choice.groups()).stream()
                .filter(isChecked)
                .filter(range -> !range.text().isEmpty() && wantedIds.stream().noneMatch(range::holds))
                .toList();
        if (!unmatched.isEmpty()) {
            round.findings.lack(
                    Gap.Kind.UNMATCHED_GROUPS.gap(
                            "",
                            round.followedTopics(),
                            "--groups names " + NameRange.shown(unmatched) + ", but the source shows no such group",
                            "Repeat 'ottla mirror start' with all its options, and with the full name of each group. Some sources list only the groups that run."));
        }
    }

    List<Group> all() {
        return found;
    }

    /** The groups that the source shows. One that is not chosen counts as reading nothing. */
    List<ReadingGroup> readers() {
        return Stream.concat(
                        found.stream()
                                .map(group -> new ReadingGroup(
                                        group.id(), group.topics(), group.otherTopics(), group.isOfStreams())),
                        unwanted.stream().map(id -> new ReadingGroup(id, Set.of(), Set.of(), false)))
                .toList();
    }

    private void checkLeaders() {
        round.sourceTopics().stream()
                .filter(topic -> topic.name().equals("__share_group_state")
                        && topic.partitions().stream().anyMatch(each -> each.leaderId() < 0))
                .forEach(topic -> failed("some groups cannot be read, since a partition of the source's " + topic.name()
                        + " has no leader"));
    }

    private void failed(String problem) {
        isComplete = false;
        round.problem(problem);
        round.findings.doubt();
        round.unsettledTopics.addAll(round.followedTopics());
    }

    /** The source's backups say nothing about those of this cluster. */
    private boolean choose(String id, Predicate<String> isWanted) {
        if (!id.equals(BackupMark.GROUP)) {
            (isWanted.test(id) ? wantedIds : unwanted).add(id);
        }
        return wantedIds.contains(id);
    }

    private void add(Reply<GroupReader.Group> reply) {
        Groups.Listed group = reply.value().listed();
        List<GroupOffsets.Row> rows = reply.value().rows();
        Stream.<Reply<?>>concat(Stream.of(reply), rows.stream().map(GroupOffsets.Row::outcome))
                .filter(outcome -> !outcome.isOk() && outcome.error() != ErrorCode.GROUP_ID_NOT_FOUND)
                .findFirst()
                .ifPresent(error -> failed(group.id(), error));
        List<GroupOffsets.Row> ofMirrors = new ArrayList<>();
        Set<String> topics = new TreeSet<>();
        Set<String> otherTopics = new TreeSet<>();
        for (GroupOffsets.Row row : rows) {
            GroupOffsets.Offset offset = row.offset();
            offset.named(names::get).filter(any -> offset.next() >= 0).ifPresent(name -> {
                (round.follows(name.topic()) ? topics : otherTopics).add(name.topic());
                if (round.follows(name.topic())) {
                    var own = new GroupOffsets.Offset(
                            name, round.topic(name.topic()).id(), offset.next(), offset.metadata());
                    ofMirrors.add(new GroupOffsets.Row(own, row.outcome(), row.lag(), List.of()));
                }
            });
        }
        found.add(new Group(group, ofMirrors, topics, otherTopics));
        wantedIds.add(group.id());
        if (!ofMirrors.isEmpty() && !group.isShare()) {
            seenIds.add(group.id());
        }
        if (!ofMirrors.isEmpty() && !STATES_WITHOUT_MEMBERS.contains(group.state())) {
            round.activeGroups.add(group.id());
        }
    }

    private void failed(String id, Reply<?> error) {
        String problem = "cannot read the offsets of the group " + id + " at the source: " + error.reason();
        if (error.isForbidden()) {
            round.findings.lack(Gap.Kind.GROUP.gap(
                    id,
                    round.followedTopics(),
                    problem,
                    "At the source, give the brokers' user Describe on the group."));
        } else {
            failed(problem);
        }
    }
}
