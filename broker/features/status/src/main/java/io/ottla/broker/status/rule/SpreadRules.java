package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import io.ottla.controller.balance.RackLimit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for replicas and controllers that would not survive the loss of a rack, although other places would. */
final class SpreadRules {
    private SpreadRules() {}

    static List<Finding> apply(ClusterState state) {
        if (state.nodesByRack().size() < 2) {
            return List.of();
        }
        Optional<Finding> ofReplicas =
                state.racks().size() < 2 ? Optional.empty() : replicas(state).or(() -> replicasBesideCordons(state));
        return Stream.concat(ofReplicas.stream(), state.quorum().flatMap(quorum -> voters(state, quorum)).stream())
                .toList();
    }

    /** The limit that {@code ottla balance} would keep. */
    static RackLimit limitIn(ClusterState state) {
        return limitIn(state, broker -> broker.isRunning() && !broker.isCordoned());
    }

    private static RackLimit limitIn(ClusterState state, Predicate<Broker> takesReplicas) {
        Map<Integer, String> racks = new HashMap<>();
        Set<Integer> open = new HashSet<>();
        for (Broker broker : state.brokers()) {
            broker.rack().ifPresent(rack -> racks.put(broker.id(), rack));
            if (takesReplicas.test(broker)) {
                open.add(broker.id());
            }
        }
        return new RackLimit(racks, open::contains);
    }

    private static Optional<Finding> replicas(ClusterState state) {
        boolean doAllRun = state.runningIds().size() == state.brokers().size();
        return replicasAbove(limitIn(state), state)
                .map(finding -> finding.remedy(
                        "Spread the replicas over the racks" + (doAllRun ? "" : " once all brokers run")
                                + ". On a busy cluster, add --throttle:",
                        "balance",
                        "--apply",
                        CONNECTION));
    }

    /** Finds the partitions whose better places are all cordoned, as after the drain of a rack that still runs. */
    private static Optional<Finding> replicasBesideCordons(ClusterState state) {
        List<Integer> cordoned = state.brokers().stream()
                .filter(broker -> broker.isRunning() && broker.isCordoned())
                .map(Broker::id)
                .toList();
        if (cordoned.isEmpty()) {
            return Optional.empty();
        }
        return replicasAbove(limitIn(state, Broker::isRunning), state)
                .map(finding -> finding.remedy("Remove the cordon of " + Words.numbered("broker", cordoned)
                        + ", or add brokers in another rack. Then run ottla balance --apply."));
    }

    /** A partition on the move is judged by its target. */
    private static Optional<Finding> replicasAbove(RackLimit limit, ClusterState state) {
        List<Partition> atRisk = state.partitions()
                .map(one -> one.removing().isEmpty() ? one : one.afterMove())
                .filter(one -> isAtRisk(one, limit))
                .toList();
        if (atRisk.isEmpty()) {
            return Optional.empty();
        }
        long whole = atRisk.stream()
                .filter(one ->
                        limit.mostInOneRack(one.replicas()) == one.replicas().size())
                .count();
        return Optional.of(ReplicaRules.about(Kind.REPLICAS_SHARE_RACK, atRisk, "would not survive the loss of a rack")
                .because(ReplicaRules.named(atRisk)
                        + "So many replicas share a rack that acks=all would fail without that rack."
                        + (whole == 0 ? "" : " One rack has all replicas of " + Words.some(whole, "partition") + ".")));
    }

    /** True if better places would keep the partition writable, or at least keep one of its replicas. */
    private static boolean isAtRisk(Partition partition, RackLimit limit) {
        int replicas = partition.replicas().size();
        int left = replicas - limit.mostInOneRack(partition.replicas());
        int leftAtBest = replicas - limit.forReplicas(replicas);
        return (left == 0 && leftAtBest > 0) || (left < partition.needed() && leftAtBest >= partition.needed());
    }

    private static Optional<Finding> voters(ClusterState state, Quorum quorum) {
        int voters = quorum.voters().size();
        int spare = (voters - 1) / 2;
        var racks = state.nodesByRack();
        if (Math.ceilDiv(voters, racks.size()) > spare) {
            return Optional.empty();
        }
        Set<Integer> ids = quorum.voters().stream().map(Quorum.Voter::id).collect(Collectors.toSet());
        for (var rack : racks.entrySet()) {
            List<Integer> own = rack.getValue().stream().filter(ids::contains).toList();
            if (own.size() > spare) {
                return Optional.of(Finding.of(
                                Kind.CONTROLLERS_SHARE_RACK,
                                Subject.ofRack(rack.getKey(), own.getFirst()),
                                "No controller would be active after the loss of rack " + rack.getKey())
                        .because("It has " + Words.numbered("controller", own) + ", of " + Words.some(voters, "voter")
                                + ". Its partitions would get no new leaders.")
                        .remedy("Add a controller in the rack that has the fewest, and remove one of rack "
                                + rack.getKey() + "."));
            }
        }
        return Optional.empty();
    }
}
