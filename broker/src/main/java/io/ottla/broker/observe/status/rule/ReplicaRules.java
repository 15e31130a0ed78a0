package io.ottla.broker.observe.status.rule;

import static io.ottla.broker.observe.status.Finding.CONNECTION;
import static io.ottla.broker.observe.status.Words.some;

import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.ClusterState.Partition;
import io.ottla.broker.observe.status.Finding;
import io.ottla.broker.observe.status.Kind;
import io.ottla.broker.observe.status.Subject;
import io.ottla.broker.observe.status.Words;
import java.util.ArrayList;
import java.util.List;

/** The rules for the leaders and replicas of partitions. A partition counts in its worst finding only. */
final class ReplicaRules {
    private ReplicaRules() {}

    static List<Finding> apply(ClusterState state) {
        List<Partition> leaderless = new ArrayList<>();
        List<Partition> refusing = new ArrayList<>();
        List<Partition> behind = new ArrayList<>();
        List<Partition> moving = new ArrayList<>();
        state.partitions().forEach(partition -> {
            if (!partition.hasLeader()) {
                leaderless.add(partition);
            } else if (partition.inSync().size() < partition.needed()) {
                refusing.add(partition);
            } else if (!partition.behind().isEmpty()) {
                behind.add(partition);
            } else if (!partition.adding().isEmpty()) {
                moving.add(partition);
            }
        });
        List<Finding> findings = new ArrayList<>();
        if (!leaderless.isEmpty()) {
            findings.add(leaderless(state, leaderless));
        }
        if (!refusing.isEmpty()) {
            findings.add(outOfSync(state, Kind.WRITES_REFUSED, refusing, "below min.insync.replicas: acks=all fails"));
        }
        if (!behind.isEmpty()) {
            findings.add(outOfSync(state, Kind.UNDER_REPLICATED, behind, "with a replica that is missing or behind"));
        }
        if (!moving.isEmpty()) {
            findings.add(about(Kind.MOVES, moving, "on the move")
                    .because(named(moving) + "A reassignment copies records to new replicas.")
                    .remedy("Wait. This lists the moves:", "kafka-reassign-partitions", "--list", CONNECTION));
        }
        return findings;
    }

    /** Begins a finding whose sentence counts the partitions. */
    static Finding about(Kind kind, List<Partition> partitions, String rest) {
        return Finding.of(
                kind,
                Subject.ofTopic(partitions.getFirst().name().topic()),
                some(partitions.size(), "partition") + " " + rest);
    }

    /** The first sentence of a cause. */
    static String named(List<Partition> partitions) {
        return "This concerns " + Words.firstOf(partitions.getFirst().name(), partitions.size()) + ". ";
    }

    private static Finding leaderless(ClusterState state, List<Partition> partitions) {
        Absences absences = Absences.of(state, partitions.stream().flatMap(one -> one.replicas().stream()));
        Finding finding = about(Kind.NO_LEADER, partitions, "without a leader: neither read nor written")
                .because(named(partitions) + absences.cause());
        // With all brokers, the election needs no help. With none, there is no replica to elect.
        if (absences.stopped().isEmpty()
                || absences.stopped().size() == absences.brokers().size()) {
            return finding.remedy(absences.remedy());
        }
        return finding.remedy(
                absences.remedy() + " Only if that is impossible, let a running replica lead, and lose the records"
                        + " that it lacks:",
                "kafka-leader-election",
                "--election-type",
                "unclean",
                "--all-topic-partitions",
                CONNECTION);
    }

    private static Finding outOfSync(ClusterState state, Kind kind, List<Partition> partitions, String rest) {
        Absences absences = Absences.of(
                state,
                partitions.stream().flatMap(one -> (one.behind().isEmpty() ? one.adding() : one.behind()).stream()));
        return about(kind, partitions, rest)
                .because(named(partitions) + absences.cause())
                .remedy(absences.remedy());
    }
}
