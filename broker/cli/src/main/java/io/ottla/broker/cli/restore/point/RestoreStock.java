package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SavedGroup;
import io.ottla.broker.cli.backup.format.SavedStock;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.mirror.transfer.stock.Exposure;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.GapLines;
import io.ottla.broker.mirror.transfer.stock.NeededTopics;
import io.ottla.broker.mirror.transfer.stock.ReadingGroup;
import io.ottla.broker.mirror.transfer.stock.TargetStock;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.security.acl.StandingField;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Standing;
import io.ottla.controller.image.LetterTopics;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compares what applications need with what a point brings, and what the cluster has and allows.
 *
 * @param chosen the topics by their new names
 */
record RestoreStock(BrokerCalls brokers, Wish wish, Point point, Map<String, SavedTopic> chosen) {
    /** Refuses to take a new cluster for the whole of the lost one. */
    void checkFormerTopics(Consumer<String> say) throws LastingException {
        List<Gap> gaps = saved().gaps().stream()
                .filter(gap -> gap.is(Gap.Kind.FORMER_TOPICS) && !gap.isAmong(wish.accepted()))
                .toList();
        if (isWhole() && !gaps.isEmpty()) {
            GapLines.OF_BACKUP.missing("Missing", gaps).forEach(say);
            throw GapLines.refusal(gaps, "Nothing was changed.");
        }
    }

    /** @param begun the topics of an earlier attempt */
    TargetStock take(List<Target> begun) throws IOException {
        TargetStock stock = new TargetStock(brokers);
        Set<String> finished =
                begun.stream().filter(Target::isOpen).map(Target::name).collect(Collectors.toSet());
        // Only a topic with its old name gets the offsets of groups.
        Set<String> unrenamed = chosen.keySet().stream()
                .filter(name -> chosen.get(name).name().equals(name))
                .collect(Collectors.toSet());
        List<TargetStock.Group> groups = point.groups().stream()
                .map(group -> changesOf(group, unrenamed))
                .toList();
        stock.checkRights(
                chosen.keySet(),
                groups.stream()
                        .flatMap(group -> group.partitions().stream())
                        .map(TopicPartition::topic)
                        .distinct()
                        .toList(),
                chosen.keySet().stream()
                        .filter(name -> !finished.contains(name))
                        .toList());
        stock.checkGroups(groups, finished::contains);
        // Scripts for the points of release 1.1.0 accept nothing.
        boolean mayRefuse = saved().isTaken() && begun.size() < chosen.size();
        addSavedGaps(stock, unrenamed, mayRefuse);
        addUnchosen(stock, unrenamed, mayRefuse);
        addExposed(stock, begun);
        stock.checkUsers(saved().users());
        return stock;
    }

    /** A plug-in does not tell what a topic without ACLs allows. */
    private void addExposed(TargetStock stock, List<Target> begun) throws IOException {
        List<Acl> savedAcls = point.access().acls().orElse(List.of());
        if (savedAcls.isEmpty()
                || (wish.has(Wish.Option.ACLS)
                        && chosen.values().stream().noneMatch(saved -> LetterTopics.includes(saved.name())))) {
            return;
        }
        var here = Acls.all(brokers);
        boolean lacksAuthorizer = here.error() == ErrorCode.SECURITY_DISABLED;
        boolean allowsWithoutAcl = lacksAuthorizer
                || StandingField.in(Nodes.ownFields(brokers, List.of(StandingField.question())))
                        .filter(Standing::allowWithoutAcl)
                        .isPresent();
        var exposure = new Exposure(savedAcls, here.value(), allowsWithoutAcl, this::bringsAcls);
        String firstStep = lacksAuthorizer ? "First give the brokers an authorizer, by authorizer.class.name. " : "";
        Map<String, SavedTopic> fresh = new TreeMap<>(chosen);
        begun.forEach(topic -> fresh.remove(topic.name()));
        fresh.forEach((name, saved) -> exposure.of(saved.name(), name)
                .ifPresent(sentence -> stock.add(
                        Gap.Kind.ACLS.gap(name, List.of(name), sentence, firstStep + adviceOnAcls(saved)), true)));
    }

    private boolean bringsAcls(String original, String copy) {
        return wish.has(Wish.Option.ACLS)
                && (wish.topics().isEmpty() || original.equals(wish.topics().get(copy)));
    }

    private static String adviceOnAcls(SavedTopic saved) {
        return LetterTopics.includes(saved.name())
                ? "Restore dead letters as dlq.of.NAME, together with their source as NAME, and add --acls."
                : "Add --acls.";
    }

    private TargetStock.Group changesOf(SavedGroup group, Set<String> unrenamed) {
        List<TopicPartition> partitions = group.offsets().stream()
                .map(GroupOffsets.Offset::partition)
                .filter(name -> unrenamed.contains(name.topic()))
                .toList();
        return new TargetStock.Group(
                group.id(),
                group.isShare(),
                partitions,
                !group.settings().isEmpty() && (isWhole() || !partitions.isEmpty()));
    }

    /** The advice in these gaps is for the next backup, and comes too late. */
    private void addSavedGaps(TargetStock stock, Set<String> unrenamed, boolean mayRefuse) throws IOException {
        Set<String> restored = savedNames();
        for (Gap gap : saved().gaps()) {
            if (gap.is(Gap.Kind.TOPIC)) {
                if (gap.concerns(gap.subject().equals(SchemaTopic.NAME) ? restored : unrenamed)) {
                    stock.checkNeeded(
                            gap.advising("If another backup has such a topic, restore it from there first."),
                            saved().neededIds().getOrDefault(gap.subject(), Uuid.ZERO),
                            mayRefuse);
                }
            } else if (gap.is(Gap.Kind.HIDDEN_GROUPS)
                    || gap.is(Gap.Kind.UNLISTED_GROUPS)
                    || gap.is(Gap.Kind.HIDDEN_CHANGELOGS)) {
                if (gap.concerns(unrenamed)) {
                    stock.add(
                            gap.advising("Choose a point without this gap. Or accept it,"
                                    + " and reset the offsets of such groups before their consumers start."),
                            mayRefuse);
                }
            } else if (!gap.is(Gap.Kind.PASSWORDS) && (isWhole() || gap.concerns(restored))) {
                stock.add(gap.advising(""), mayRefuse && falsifiesRecords(gap) && gap.concerns(restored));
            }
        }
    }

    /** True if applications would miss records, get deleted ones, or read records by another schema. */
    private boolean falsifiesRecords(Gap gap) {
        boolean isIncomplete = gap.is(Gap.Kind.TOMBSTONES) || gap.is(Gap.Kind.DELAYED);
        return gap.is(Gap.Kind.HIDDEN_SCHEMAS) || (isIncomplete && !wish.has(Wish.Option.ACCEPT_INCOMPLETE));
    }

    private void addUnchosen(TargetStock stock, Set<String> unrenamed, boolean mayRefuse) throws IOException {
        Map<String, Uuid> left = new TreeMap<>(point.outline().topicIds());
        left.keySet().removeAll(unrenamed);
        if (left.isEmpty()) {
            return;
        }
        List<ReadingGroup> groups = point.groups().stream()
                .map(group -> ReadingGroup.of(group.id(), group.offsets(), unrenamed))
                .toList();
        Set<String> carried = savedNames();
        carried.remove(SchemaTopic.NAME);
        String advice = isWhole() ? "Take such a topic out of --exclude." : "Add such a topic to --topic.";
        var needs = NeededTopics.among(left.keySet(), carried, groups, SavedGroup.deadLetterTopicsOf(point.groups()));
        for (NeededTopics.Need need : needs.values()) {
            // The schemas stay in the backup, and can follow until the cluster gets a registry.
            boolean canWait = need.topic().equals(SchemaTopic.NAME) && !stock.mayHaveRegistry();
            stock.checkNeeded(need.gap("is not restored", advice), left.get(need.topic()), mayRefuse && !canWait);
        }
    }

    private Set<String> savedNames() {
        return chosen.values().stream().map(SavedTopic::name).collect(Collectors.toCollection(TreeSet::new));
    }

    private SavedStock saved() {
        return point.outline().stock();
    }

    private boolean isWhole() {
        return wish.topics().isEmpty();
    }
}
