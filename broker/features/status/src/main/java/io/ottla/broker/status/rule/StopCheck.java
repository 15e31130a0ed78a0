package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import io.ottla.controller.balance.RackLimit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells if some nodes can stop together without an outage: most controllers stay, and each partition that they serve
 * still takes writes with {@code acks=all}. Only the nodes that have just answered count.
 *
 * @param nodeIds ascending, at least one
 * @param rackless the other nodes that may lie in a stopping rack too, since they tell no rack
 * @param obstacles the reasons against the stop
 * @param gaps the missing rights that may hide obstacles
 */
public record StopCheck(List<Integer> nodeIds, List<Integer> rackless, List<Finding> obstacles, List<Gap> gaps) {
    private static final Set<Gap.Part> NEEDED =
            Collections.unmodifiableSet(EnumSet.of(Gap.Part.CLUSTER, Gap.Part.TOPICS, Gap.Part.SETTINGS));

    public enum Answer {
        YES,
        NO,
        UNKNOWN
    }

    /** The nodes that are to stop: those with these ids, and the nodes of these racks. */
    public record Nodes(List<Integer> ids, List<String> racks) {
        /** Returns a sentence if the cluster is known to lack one of them. */
        public Optional<String> lackIn(ClusterState state) {
            Set<String> known = state.nodesByRack().keySet();
            Optional<Quorum> active = state.quorum().filter(Quorum::isActive);
            return Stream.concat(
                            racks.stream()
                                    .filter(rack -> !known.contains(rack))
                                    .map(rack -> "no broker has the rack '" + rack + "'; the racks are " + known),
                            ids.stream()
                                    .filter(id -> active.isPresent()
                                            && !voters(active.get()).contains(id)
                                            && state.broker(id).isEmpty())
                                    .map(id -> "the cluster has no broker or voter with the id " + id))
                    .findFirst();
        }
    }

    /** @param nodes those of which the cluster {@linkplain Nodes#lackIn lacks} none */
    public static StopCheck of(ClusterState state, Nodes nodes, Set<Kind> ignored) {
        SortedSet<Integer> stopping = new TreeSet<>(nodes.ids());
        nodes.racks().forEach(rack -> stopping.addAll(state.nodesByRack().get(rack)));
        List<Finding> obstacles = Stream.concat(
                        state.quorum().flatMap(quorum -> ofQuorum(quorum, stopping)).stream(),
                        ofPartitions(state, stopping).stream())
                .filter(obstacle -> !ignored.contains(obstacle.kind()))
                .sorted(Comparator.comparing(Finding::kind))
                .toList();
        List<Gap> gaps =
                state.gaps().stream().filter(gap -> NEEDED.contains(gap.part())).toList();
        List<Integer> rackless = nodes.racks().isEmpty() ? List.of() : rackless(state, stopping);
        return new StopCheck(List.copyOf(stopping), rackless, obstacles, gaps);
    }

    private static List<Integer> rackless(ClusterState state, Set<Integer> stopping) {
        Set<Integer> inRacks = new HashSet<>();
        state.nodesByRack().values().forEach(inRacks::addAll);
        return Stream.concat(
                        state.brokers().stream().map(Broker::id),
                        state.quorum().stream().flatMap(quorum -> voters(quorum).stream()))
                .filter(id -> !stopping.contains(id) && !inRacks.contains(id))
                .distinct()
                .sorted()
                .toList();
    }

    public Answer answer() {
        if (!obstacles.isEmpty()) {
            return Answer.NO;
        }
        return gaps.isEmpty() ? Answer.YES : Answer.UNKNOWN;
    }

    /** True if the answer is no for now, and becomes yes once the other nodes are back and in sync. */
    public boolean isWorthWaiting() {
        return answer() == Answer.NO
                && gaps.isEmpty()
                && obstacles.stream()
                        .map(Finding::kind)
                        .noneMatch(kind -> kind == Kind.NO_SPARE_CONTROLLER || kind == Kind.NO_SPARE_REPLICA);
    }

    public String verdict() {
        String nodes = Words.numbered("Node", nodeIds);
        return switch (answer()) {
            case YES ->
                nodes + " may stop"
                        + (rackless.isEmpty()
                                ? ""
                                : ". The rack of " + Words.numbered("node", rackless)
                                        + " is unknown: add any that stop too by --may-stop");
            case NO -> nodes + " may not stop" + (isWorthWaiting() ? " yet" : "");
            case UNKNOWN -> "Your rights do not tell if " + Words.numbered("node", nodeIds) + " may stop";
        };
    }

    private static List<Integer> voters(Quorum quorum) {
        return quorum.voters().stream().map(Quorum.Voter::id).toList();
    }

    private static Optional<Finding> ofQuorum(Quorum quorum, Set<Integer> stopping) {
        if (!quorum.isActive()) {
            return Optional.of(NodeRules.noController());
        }
        List<Integer> own = voters(quorum).stream().filter(stopping::contains).toList();
        int all = quorum.voters().size();
        int others = all - own.size();
        int majority = all / 2 + 1;
        List<Integer> away = quorum.away().stream()
                .map(Quorum.Voter::id)
                .filter(id -> !stopping.contains(id))
                .toList();
        if (own.isEmpty() || others - away.size() >= majority) {
            return Optional.empty();
        }
        String sentence = "No controller would be active";
        Subject subject = Subject.ofNode(own.getFirst());
        if (others >= majority) {
            return Optional.of(Finding.of(Kind.CONTROLLER_NEEDED, subject, sentence)
                    .because("The majority lacks " + Words.numbered("controller", away) + ".")
                    .remedy("Start all controllers, and wait until they have caught up."));
        }
        Finding noSpare = Finding.of(Kind.NO_SPARE_CONTROLLER, subject, sentence);
        return Optional.of(
                all == majority
                        ? noSpare.because("The quorum has only " + Words.some(all, "voter") + ".")
                                .remedy("Run three controllers" + orAccept(Kind.NO_SPARE_CONTROLLER))
                        : noSpare.because("These nodes are " + own.size() + " of the " + all + " voters.")
                                .remedy("Stop at most " + Words.some(all - majority, "controller") + " at once"
                                        + orAccept(Kind.NO_SPARE_CONTROLLER)));
    }

    private static String orAccept(Kind kind) {
        return ", or accept the pause by --ignore " + kind.id() + ".";
    }

    private static List<Finding> ofPartitions(ClusterState state, Set<Integer> stopping) {
        // A running node that is out of sync may be the next to catch up, or may just have done so.
        Set<Integer> running = state.runningIds();
        Predicate<Partition> isServed = one -> one.replicas().stream()
                .anyMatch(id -> stopping.contains(id)
                        && (running.contains(id) || one.inSync().contains(id)));
        ToLongFunction<Partition> staying = one ->
                one.replicas().stream().filter(id -> !stopping.contains(id)).count();
        Stayers stayers = new Stayers(state, stopping);
        List<Finding> findings = new ArrayList<>();
        Map<Boolean, List<Partition>> byHasSpare =
                nowOrAfterMove(state, isServed.and(one -> staying.applyAsLong(one) < needed(one))).stream()
                        .collect(Collectors.partitioningBy(one -> one.replicas().size() > needed(one)));
        if (!byHasSpare.get(false).isEmpty()) {
            findings.add(withoutSpare(state, byHasSpare.get(false)));
        }
        if (!byHasSpare.get(true).isEmpty()) {
            findings.add(stoppedTogether(state, stopping, byHasSpare.get(true)));
        }
        // A partition without a spare replica waits too. Its pause may be accepted, but it has to keep a leader.
        List<Partition> now = nowOrAfterMove(
                state,
                isServed.and(one -> stayers.inSync(one).size() < Math.min(needed(one), staying.applyAsLong(one))));
        if (!now.isEmpty()) {
            Absences absences = Absences.of(
                    state,
                    now.stream()
                            .flatMap(one -> one.replicas().stream()
                                    .filter(id -> !stopping.contains(id)
                                            && !stayers.inSync(one).contains(id))));
            findings.add(ReplicaRules.about(Kind.REPLICA_NEEDED, now, "would have too few replicas in sync")
                    .because(ReplicaRules.named(now) + absences.cause())
                    .remedy(absences.remedy()));
        }
        return findings;
    }

    private static Finding withoutSpare(ClusterState state, List<Partition> partitions) {
        boolean hasRoom = partitions.stream()
                .allMatch(one -> one.replicas().size() < state.brokers().size());
        return ReplicaRules.about(Kind.NO_SPARE_REPLICA, partitions, "would take no writes")
                .because(ReplicaRules.named(partitions) + "There is no replica beyond min.insync.replicas.")
                .remedy((hasRoom ? "Add replicas by 'ottla balance --replicas'" : "Add brokers and replicas")
                        + orAccept(Kind.NO_SPARE_REPLICA));
    }

    /** Advises a balance only if the nodes share a rack, and the partitions would then do without that rack. */
    private static Finding stoppedTogether(ClusterState state, Set<Integer> stopping, List<Partition> partitions) {
        RackLimit limit = SpreadRules.limitIn(state);
        List<Integer> brokers =
                stopping.stream().filter(id -> state.broker(id).isPresent()).toList();
        boolean helpsToSpread = limit.mostInOneRack(brokers) == brokers.size()
                && partitions.stream()
                        .allMatch(one -> one.replicas().size()
                                        - limit.forReplicas(one.replicas().size())
                                >= needed(one));
        Finding finding = ReplicaRules.about(Kind.NO_SPARE_REPLICA, partitions, "would take no writes")
                .because(ReplicaRules.named(partitions) + "Too many of their replicas are on these nodes.");
        return helpsToSpread
                ? finding.remedy(
                        "Stop fewer nodes at once, or first spread the replicas over the racks:",
                        "balance",
                        "--apply",
                        CONNECTION)
                : finding.remedy("Stop fewer nodes at once" + orAccept(Kind.NO_SPARE_REPLICA));
    }

    /** A move may end at any time between the answer and the stop. */
    private static List<Partition> nowOrAfterMove(ClusterState state, Predicate<Partition> isAtRisk) {
        return state.partitions()
                .flatMap(one -> (one.removing().isEmpty() ? Stream.of(one) : Stream.of(one, one.afterMove()))
                        .filter(isAtRisk)
                        .limit(1))
                .toList();
    }

    /** A partition whose setting is unknown is taken to need all other replicas. */
    private static int needed(Partition partition) {
        return partition.minInSync() == Partition.UNKNOWN
                ? Math.max(1, partition.replicas().size() - 1)
                : partition.needed();
    }
}
