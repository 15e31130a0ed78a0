package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;
import static io.ottla.broker.text.Words.some;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The rules for the leaders and replicas of partitions. A partition counts in its worst finding only. */
final class ReplicaRules {
    private static final int TOPICS_NAMED = 5;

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
            } else if (!partition.adding().isEmpty() || !partition.removing().isEmpty()) {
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
        List<Partition> heldUp = state.partitions()
                .filter(one -> !damagedTargets(state, one).isEmpty())
                .toList();
        if (!heldUp.isEmpty()) {
            findings.add(heldUp(state, heldUp));
            moving.removeAll(heldUp);
        }
        if (!moving.isEmpty()) {
            findings.add(about(Kind.MOVES, moving, "on the move")
                    .because(
                            named(moving)
                                    + "A reassignment copies records to new replicas. The old ones stay until the remaining logs are verified and on disk.")
                    .remedy("Wait. For a look at the moves:", "kafka-reassign-partitions", "--list", CONNECTION));
        }
        return findings;
    }

    /** The brokers that remain after a move, and name the partition as damaged. Each names only its first one. */
    private static List<Integer> damagedTargets(ClusterState state, Partition partition) {
        if (partition.removing().isEmpty()) {
            return List.of();
        }
        return partition.afterMove().replicas().stream()
                .filter(id -> state.broker(id).stream()
                        .flatMap(broker -> broker.signs().stream())
                        .filter(sign ->
                                sign.type() == Sign.Type.REPLICA_DAMAGED || sign.type() == Sign.Type.REPLICA_REPAIRING)
                        .anyMatch(sign -> sign.partition().equals(Optional.of(partition.name()))))
                .toList();
    }

    private static Finding heldUp(ClusterState state, List<Partition> partitions) {
        return about(Kind.MOVES, partitions, "whose move waits for a repair")
                .because(named(partitions) + "The replica on broker "
                        + damagedTargets(state, partitions.getFirst()).getFirst()
                        + " is damaged, so the move could delete the last good copy.")
                .remedy(
                        "Start the partition's other brokers, and make room for one more segment. The repair and the move then end"
                                + " by themselves. If all replicas are damaged, see " + Kind.REPLICA_DAMAGED.manual()
                                + ".");
    }

    /** Begins a finding whose sentence counts the partitions. */
    static Finding about(Kind kind, List<Partition> partitions, String rest) {
        return Finding.of(
                        kind,
                        Subject.ofTopic(ownFirst(partitions).getFirst().topic()),
                        some(partitions.size(), "partition") + " " + rest)
                .concerning(partitions.stream()
                        .map(one -> one.name().topic())
                        .distinct()
                        .toList());
    }

    /** The first sentence of a cause. */
    static String named(List<Partition> partitions) {
        List<TopicPartition> names = ownFirst(partitions);
        List<String> topics =
                names.stream().map(TopicPartition::topic).distinct().toList();
        String shown = String.join(", ", topics.subList(0, Math.min(TOPICS_NAMED, topics.size())));
        return "This concerns " + Words.firstOf(names.getFirst(), names.size())
                + (topics.size() == 1
                        ? ""
                        : ", of the topics " + Words.firstOf(shown, Math.max(1, topics.size() - TOPICS_NAMED + 1)))
                + ". ";
    }

    /** Users know their own topics better than the internal ones, whose names sort first. */
    private static List<TopicPartition> ownFirst(List<Partition> partitions) {
        return partitions.stream()
                .map(Partition::name)
                .sorted(Comparator.comparing(name -> name.topic().startsWith("__")))
                .toList();
    }

    private static Finding leaderless(ClusterState state, List<Partition> partitions) {
        Absences absences = Absences.of(state, partitions.stream().flatMap(one -> one.replicas().stream()));
        Finding finding = about(Kind.NO_LEADER, partitions, "without a leader: neither read nor written");
        Set<Integer> running = state.runningIds();
        List<Partition> electable = partitions.stream()
                .filter(partition -> partition.replicas().stream().anyMatch(running::contains))
                .toList();
        List<Integer> awaited = Absences.of(
                        state, electable.stream().flatMap(partition -> partition.replicas().stream()))
                .stopped();
        // With all its brokers, a partition's election needs no help. With none, there is no replica to elect.
        if (awaited.isEmpty()) {
            return finding.because(named(partitions) + absences.cause()).remedy(absences.remedy());
        }
        String cause = named(partitions)
                + Absences.of(state, absences.stopped().stream()).cause();
        String wait = " The election waits for " + Words.numbered("broker", awaited)
                + ", which may have records that the running replicas lack.";
        return elect(finding.because(cause + wait), state, ownFirst(electable), absences.remedy());
    }

    /** The election of all partitions would also give up records of topics that the user cannot see. */
    private static Finding elect(Finding finding, ClusterState state, List<TopicPartition> electable, String better) {
        TopicPartition first = electable.getFirst();
        boolean electsAll = electable.size() > 1 && state.seesAllTopics();
        List<String> command = new ArrayList<>(List.of("kafka-leader-election", "--election-type", "unclean"));
        command.addAll(
                electsAll
                        ? List.of("--all-topic-partitions")
                        : List.of("--topic=" + first.topic(), "--partition=" + first.partition()));
        command.add(CONNECTION);
        return finding.remedy(
                better + " Only if that is impossible, let a running replica lead "
                        + (electsAll ? "each partition that lacks a leader" : first)
                        + ", and lose the records that it lacks:",
                command.toArray(String[]::new));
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
