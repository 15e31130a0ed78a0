package io.ottla.broker.cli.listing;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.lag.AskedLeaders;
import io.ottla.broker.status.lag.LagAges;
import io.ottla.broker.status.lag.Position;
import io.ottla.broker.status.rule.Status;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What {@code ottla status} and the console say about a group.
 *
 * @param isWhole false if the group is to read partitions with records in which it has committed nothing
 * @param lagMs the age of the oldest record that it has not committed
 * @param hasAllAges false if that age is unknown in some partitions, and so may be higher
 * @param owner that of the group's team
 */
public record Judgement(
        List<Finding> findings, boolean isWhole, OptionalLong lagMs, boolean hasAllAges, Optional<String> owner) {
    static final Judgement NONE = new Judgement(List.of(), true, OptionalLong.empty(), false, Optional.empty());

    /** Each look-up may read a megabyte. */
    private static final int AGES_MAX = 200;

    /** @param rank 0 for the largest lag of its group */
    private record Lookup(String group, GroupReport.Position position, int rank) {}

    static List<GroupReport> addTo(
            List<GroupReport> groups, ClusterState state, BrokerCalls brokers, MetadataResponse cluster) {
        Map<String, List<Finding>> findings = Status.ofGroups(state);
        Set<String> partial = state.groups().stream()
                .filter(group -> group.readers().uncommitted().partitions() > 0)
                .map(ClusterState.Group::id)
                .collect(Collectors.toSet());
        Map<String, List<Position>> ages = agesOf(groups, brokers, cluster, state.takenAtMs());
        return groups.stream()
                .map(group -> {
                    List<Position> own = ages.getOrDefault(group.id(), List.of());
                    boolean isWhole = !partial.contains(group.id());
                    OptionalLong lagMs = Position.lagMs(own);
                    boolean isKnown = !own.isEmpty() && (isWhole || lagMs.orElse(0) > 0);
                    return group.with(new Judgement(
                            findings.getOrDefault(group.id(), List.of()),
                            isWhole,
                            isKnown ? lagMs : OptionalLong.empty(),
                            isWhole
                                    && own.stream()
                                            .allMatch(
                                                    position -> position.lagMs().isPresent()),
                            state.owners().ofGroup(group.id())));
                })
                .toList();
    }

    /** Each group gets a look-up for its largest lag before any gets a second one. */
    private static Map<String, List<Position>> agesOf(
            List<GroupReport> groups, BrokerCalls brokers, MetadataResponse cluster, long nowMs) {
        Map<TopicPartition, LedPartition> sources = cluster.topics().stream()
                .flatMap(topic -> LedPartition.allOf(topic).stream())
                .collect(Collectors.toMap(LedPartition::partition, source -> source));
        List<Lookup> lookups = new ArrayList<>();
        for (GroupReport group : groups) {
            var begun = group.begun().stream()
                    .sorted(Comparator.comparingLong(position -> -position.lag()))
                    .toList();
            IntStream.range(0, begun.size())
                    .forEach(rank -> lookups.add(new Lookup(group.id(), begun.get(rank), rank)));
        }
        lookups.sort(Comparator.comparingInt(Lookup::rank).thenComparingLong(one -> -one.position.lag()));
        LagAges ages = new LagAges(new AskedLeaders(brokers), AGES_MAX);
        ages.begin(nowMs);
        Map<String, List<Position>> byGroup = new HashMap<>();
        for (Lookup lookup : lookups) {
            GroupReport.Position at = lookup.position;
            byGroup.computeIfAbsent(lookup.group, _ -> new ArrayList<>())
                    .add(ages.backlog(
                            lookup.group, sources.get(at.partition()), at.offset(), at.lag(), at.endOffset()));
        }
        return byGroup;
    }
}
