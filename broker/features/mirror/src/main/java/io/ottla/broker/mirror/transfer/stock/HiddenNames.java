package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds out if the source hides groups or topics from the user. Its lists leave them out without a word, but a question
 * for a name gets an error, even if the name is made up.
 *
 * @param isShown true for the topics that the source lists
 * @param acls all of the source
 */
public record HiddenNames(BrokerCalls source, Predicate<String> isShown, Reply<List<Acl>> acls, Wording wording) {

    /**
     * The words that differ between a mirror and a backup.
     *
     * @param grant begins the advice to add a right
     * @param fewerGroups a further sentence of advice, or none
     */
    public record Wording(String source, String user, String grant, String command, String fewerGroups) {
        public static final Wording OF_MIRROR = new Wording(
                "the source",
                "the brokers' user",
                "At the source, give the user",
                "ottla mirror start",
                " Or name the groups that it may see, by --groups of 'ottla mirror start'.");
        public static final Wording OF_BACKUP =
                new Wording("the cluster", "the backup's user", "Give the user", "ottla backup create", "");

        /** The gap of a source that lists only the groups that run. */
        public Gap unlistedGroups(Collection<String> carried) {
            return Gap.Kind.UNLISTED_GROUPS.gap(
                    "",
                    carried,
                    source + " seems to list only the groups that run, so the offsets of stopped groups may be missing",
                    "Repeat '" + command
                            + "' with all its options, and name each group in full, as in: --groups 'billing|nightly'");
        }

        private String hiding(String things, String names) {
            return source + " may hide " + things + ": " + user + " lacks Describe on " + names;
        }
    }

    /** Like {@link Acls#all}, for a cluster that may lack the request. Some services close the connection then. */
    public static Reply<List<Acl>> aclsOf(BrokerCalls brokers) {
        try {
            return Acls.all(brokers);
        } catch (IOException e) {
            return new Reply<>(List.of(), ErrorCode.UNKNOWN_SERVER_ERROR, e.getMessage());
        }
    }

    /** @param carried the topics whose groups are wanted */
    public Optional<Gap> groups(String pattern, Collection<String> carried) throws IOException {
        // A user who may read the ACLs has Describe on the cluster, and so gets the list of all groups.
        if (hidesNothing() || acls.isOk() || carried.isEmpty()) {
            return Optional.empty();
        }
        List<NameRange> hidden = new ArrayList<>();
        for (NameRange range : NameRange.of(pattern)) {
            // Any broker checks the right first.
            if (GroupOffsets.commitsOf(source, BrokerCalls.ANY, List.of(range.sample())).values().stream()
                    .anyMatch(Reply::isForbidden)) {
                hidden.add(range);
            }
        }
        return hidden.isEmpty()
                ? Optional.empty()
                : Optional.of(Gap.Kind.HIDDEN_GROUPS.gap(
                        "",
                        carried,
                        wording.hiding("groups, whose offsets are then not copied", NameRange.shown(hidden)),
                        wording.grant() + " Describe on these groups." + wording.fewerGroups()));
    }

    /** Where the user may do all that no ACL names, the names in the ACLs are the hidden ones. */
    public Optional<Gap> topics(String pattern, Predicate<String> isExcluded) throws IOException {
        Predicate<String> matches = BoundedPattern.of(pattern);
        Stream<NameRange> guarded = acls.value().stream()
                .filter(acl -> acl.resourceType() == ResourceKind.TOPIC.code()
                        && !acl.resourceName().equals(Acl.WILDCARD))
                .map(acl -> new NameRange(acl.resourceName(), acl.patternType() == Acl.PREFIXED))
                .filter(range -> matches.test(range.sample()));
        List<NameRange> hidden = hiddenAmong(Stream.concat(NameRange.of(pattern).stream(), guarded)
                .filter(range -> !range.text().startsWith("__") && !isExcluded.test(range.sample()))
                .distinct()
                .toList());
        return hidden.isEmpty()
                ? Optional.empty()
                : Optional.of(Gap.Kind.HIDDEN_TOPICS.gap(
                        "",
                        List.of(),
                        wording.hiding("topics, which are then not copied", NameRange.shown(hidden)),
                        wording.grant()
                                + " Read and DescribeConfigs on these topics. Or name the topics that it may see, by --topics of '"
                                + wording.command() + "'."));
    }

    public Optional<Gap> schemas(Collection<String> carried) throws IOException {
        return hiddenAmong(List.of(new NameRange(SchemaTopic.NAME, false))).stream()
                .findFirst()
                .map(range -> Gap.Kind.HIDDEN_SCHEMAS.gap(
                        "",
                        carried,
                        wording.hiding("the schemas of a registry", range.shown()),
                        wording.grant() + " Read and DescribeConfigs on that topic."));
    }

    /** The internal topics of Kafka Streams begin with the id of its group. */
    public List<Gap> changelogs(List<ReadingGroup> groups) throws IOException {
        List<ReadingGroup> applications = groups.stream()
                .filter(group -> !group.topics().isEmpty() && group.isOfStreams())
                .toList();
        List<NameRange> hidden = hiddenAmong(
                applications.stream().map(HiddenNames::internalTopicsOf).toList());
        return applications.stream()
                .filter(group -> hidden.contains(internalTopicsOf(group)))
                .map(group -> Gap.Kind.HIDDEN_CHANGELOGS.gap(
                        group.id(),
                        group.topics(),
                        wording.hiding(
                                "the state of the Streams application " + group.id(),
                                internalTopicsOf(group).shown()),
                        wording.grant() + " Read and DescribeConfigs on the topics with that prefix."))
                .toList();
    }

    private static NameRange internalTopicsOf(ReadingGroup group) {
        return new NameRange(group.id() + "-", true);
    }

    private boolean hidesNothing() {
        return acls.error() == ErrorCode.SECURITY_DISABLED;
    }

    private List<NameRange> hiddenAmong(List<NameRange> ranges) throws IOException {
        if (hidesNothing()) {
            return List.of();
        }
        Set<String> refused = new MissingRights(source)
                .toDescribeTopics(ranges.stream()
                        .map(NameRange::sample)
                        .filter(isShown.negate())
                        .distinct()
                        .toList());
        return ranges.stream().filter(range -> refused.contains(range.sample())).toList();
    }
}
