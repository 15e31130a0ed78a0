package io.ottla.broker.observe.status.rule;

import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.ClusterState.Partition;
import io.ottla.broker.observe.status.Finding;
import io.ottla.broker.observe.status.Gap;
import io.ottla.broker.observe.status.Kind;
import io.ottla.broker.observe.status.Quorum;
import io.ottla.broker.observe.status.Subject;
import io.ottla.broker.observe.status.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells if a node can stop without an outage: most controllers stay, and each partition that the node serves
 * still takes writes with {@code acks=all}. Only the nodes that have just answered count.
 *
 * @param obstacles the reasons against the stop
 * @param gaps the missing rights that may hide obstacles
 */
public record StopCheck(int nodeId, List<Finding> obstacles, List<Gap> gaps) {
    private static final Set<Gap.Part> NEEDED =
            Collections.unmodifiableSet(EnumSet.of(Gap.Part.CLUSTER, Gap.Part.TOPICS, Gap.Part.SETTINGS));

    public enum Answer {
        YES,
        NO,
        UNKNOWN
    }

    /** Returns empty if the cluster is known to have no such node. */
    public static Optional<StopCheck> of(ClusterState state, int nodeId, Set<Kind> ignored) {
        Optional<Quorum> active = state.quorum().filter(Quorum::isActive);
        if (active.isPresent()
                && !isVoter(active.get(), nodeId)
                && state.broker(nodeId).isEmpty()) {
            return Optional.empty();
        }
        List<Finding> obstacles = Stream.concat(
                        state.quorum().flatMap(quorum -> ofQuorum(quorum, nodeId)).stream(),
                        ofPartitions(state, nodeId).stream())
                .filter(obstacle -> !ignored.contains(obstacle.kind()))
                .sorted(Comparator.comparing(Finding::kind))
                .toList();
        List<Gap> gaps =
                state.gaps().stream().filter(gap -> NEEDED.contains(gap.part())).toList();
        return Optional.of(new StopCheck(nodeId, obstacles, gaps));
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
        return switch (answer()) {
            case YES -> "Node " + nodeId + " may stop";
            case NO -> "Node " + nodeId + " may not stop" + (isWorthWaiting() ? " yet" : "");
            case UNKNOWN -> "Your rights do not tell if node " + nodeId + " may stop";
        };
    }

    private static boolean isVoter(Quorum quorum, int nodeId) {
        return quorum.voters().stream().anyMatch(voter -> voter.id() == nodeId);
    }

    private static Optional<Finding> ofQuorum(Quorum quorum, int nodeId) {
        if (!quorum.isActive()) {
            return Optional.of(NodeRules.noController());
        }
        int others = quorum.voters().size() - 1;
        int majority = quorum.voters().size() / 2 + 1;
        List<Integer> away = quorum.away().stream()
                .map(Quorum.Voter::id)
                .filter(id -> id != nodeId)
                .toList();
        if (!isVoter(quorum, nodeId) || others - away.size() >= majority) {
            return Optional.empty();
        }
        String sentence = "No controller would be active";
        return Optional.of(
                others < majority
                        ? Finding.of(Kind.NO_SPARE_CONTROLLER, Subject.ofNode(nodeId), sentence)
                                .because("The quorum has only " + Words.some(others + 1, "voter") + ".")
                                .remedy("Run three controllers" + orAccept(Kind.NO_SPARE_CONTROLLER))
                        : Finding.of(Kind.CONTROLLER_NEEDED, Subject.ofNode(nodeId), sentence)
                                .because("The majority lacks " + Words.numbered("controller", away) + ".")
                                .remedy("Start all controllers, and wait until they have caught up."));
    }

    private static String orAccept(Kind kind) {
        return ", or accept the pause by --ignore " + kind.id() + ".";
    }

    private static List<Finding> ofPartitions(ClusterState state, int nodeId) {
        // A running node that is out of sync may be the next to catch up, or may just have done so.
        boolean isRunning = state.runningIds().contains(nodeId);
        Predicate<Partition> isServed = one -> (isRunning ? one.replicas() : one.inSync()).contains(nodeId);
        Stayers stayers = new Stayers(state, nodeId);
        List<Finding> findings = new ArrayList<>();
        List<Partition> always =
                nowOrAfterMove(state, isServed.and(one -> one.replicas().size() <= needed(one)));
        if (!always.isEmpty()) {
            boolean hasRoom = always.stream()
                    .allMatch(one -> one.replicas().size() < state.brokers().size());
            findings.add(ReplicaRules.about(Kind.NO_SPARE_REPLICA, always, "would take no writes")
                    .because(ReplicaRules.named(always) + "There is no replica beyond min.insync.replicas.")
                    .remedy((hasRoom ? "Add replicas by 'ottla balance --replicas'" : "Add brokers and replicas")
                            + orAccept(Kind.NO_SPARE_REPLICA)));
        }
        // A partition without a spare replica waits too. Its pause may be accepted, but it has to keep a leader.
        List<Partition> now = nowOrAfterMove(
                state,
                isServed.and(one -> stayers.inSync(one).size()
                        < Math.min(needed(one), one.replicas().size() - 1)));
        if (!now.isEmpty()) {
            Absences absences = Absences.of(
                    state,
                    now.stream()
                            .flatMap(one -> one.replicas().stream()
                                    .filter(id ->
                                            id != nodeId && !stayers.inSync(one).contains(id))));
            findings.add(ReplicaRules.about(Kind.REPLICA_NEEDED, now, "would have too few replicas in sync")
                    .because(ReplicaRules.named(now) + absences.cause())
                    .remedy(absences.remedy()));
        }
        return findings;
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
