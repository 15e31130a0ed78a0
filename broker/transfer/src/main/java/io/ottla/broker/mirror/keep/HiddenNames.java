package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.report.Gap;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out if the source hides groups or topics from the brokers' user. Its lists leave them out without a word, but a
 * question for a name gets an error, even if the name is made up.
 *
 * @param acls all of the source
 */
record HiddenNames(Round round, Reply<List<Acl>> acls) {
    static HiddenNames of(Round round) {
        return new HiddenNames(round, AclCopies.tryRead(round.source));
    }

    /** @param mirrors the topics whose groups are wanted */
    void findAll(MirrorChoice choice, Collection<String> mirrors) throws IOException {
        if (acls.error() == ErrorCode.SECURITY_DISABLED) {
            return;
        }
        // A user who may read the ACLs has Describe on the cluster, and so gets the list of all groups.
        if (!acls.isOk() && !mirrors.isEmpty()) {
            findGroups(choice.groups(), mirrors);
        }
        if (choice.topics().isPresent()) {
            findTopics(choice);
        }
    }

    private void findGroups(String pattern, Collection<String> mirrors) throws IOException {
        List<NameRange> hidden = new ArrayList<>();
        for (NameRange range : NameRange.of(pattern)) {
            if (SourceGroups.isHidden(round.source, range.sample())) {
                hidden.add(range);
            }
        }
        if (!hidden.isEmpty()) {
            round.findings.lack(Gap.Kind.HIDDEN_GROUPS.gap(
                    "",
                    mirrors,
                    "the source may hide groups, whose offsets are then not copied: the brokers' user lacks Describe on "
                            + NameRange.shown(hidden),
                    "At the source, give the user Describe on these groups."
                            + " Or name the groups that it may see, by --groups of 'ottla mirror start'."));
        }
    }

    /** Where the user may do all that no ACL names, the names in the ACLs are the hidden ones. */
    private void findTopics(MirrorChoice choice) throws IOException {
        Predicate<String> isWanted = choice.wantedTopics();
        Stream<NameRange> guarded = acls.value().stream()
                .filter(acl -> acl.resourceType() == ResourceKind.TOPIC.code()
                        && !acl.resourceName().equals(Acl.WILDCARD))
                .map(acl -> new NameRange(acl.resourceName(), acl.patternType() == Acl.PREFIXED))
                .filter(range -> isWanted.test(range.sample()));
        List<NameRange> hidden =
                hiddenAmong(Stream.concat(NameRange.of(choice.topics().orElseThrow()).stream(), guarded)
                        .distinct()
                        .toList());
        if (!hidden.isEmpty()) {
            round.findings.lack(Gap.Kind.HIDDEN_TOPICS.gap(
                    "",
                    List.of(),
                    "the source may hide topics, which are then not copied: the brokers' user lacks Describe on "
                            + NameRange.shown(hidden),
                    "At the source, give the user Read and DescribeConfigs on these topics."
                            + " Or name the topics that it may see, by --topics of 'ottla mirror start'."));
        }
    }

    /** The internal topics of Kafka Streams begin with the id of its group. */
    void findChangelogs(List<SourceGroups.Group> groups) throws IOException {
        List<SourceGroups.Group> applications = groups.stream()
                .filter(group -> !group.topics().isEmpty() && group.isOfStreams())
                .toList();
        List<NameRange> hidden = hiddenAmong(
                applications.stream().map(HiddenNames::internalTopicsOf).toList());
        for (SourceGroups.Group group : applications) {
            if (hidden.contains(internalTopicsOf(group))) {
                round.findings.lack(Gap.Kind.HIDDEN_CHANGELOGS.gap(
                        group.id(),
                        group.topics(),
                        "the source may hide the state of the Streams application " + group.id()
                                + ": the brokers' user lacks Describe on "
                                + internalTopicsOf(group).shown(),
                        "At the source, give the user Read and DescribeConfigs on the topics with that prefix."));
            }
        }
    }

    private static NameRange internalTopicsOf(SourceGroups.Group group) {
        return new NameRange(group.id() + "-", true);
    }

    private List<NameRange> hiddenAmong(List<NameRange> ranges) throws IOException {
        List<String> unseen = ranges.stream()
                .map(NameRange::sample)
                .filter(name -> !round.sourceShows(name))
                .distinct()
                .toList();
        if (unseen.isEmpty()) {
            return List.of();
        }
        Set<String> refused = Topics.named(round.source, unseen).topics().stream()
                .filter(topic -> topic.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                .map(topic -> topic.name())
                .collect(Collectors.toSet());
        return ranges.stream().filter(range -> refused.contains(range.sample())).toList();
    }
}
