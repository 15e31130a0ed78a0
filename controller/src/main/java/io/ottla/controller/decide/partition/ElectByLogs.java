package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionChange;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.election.Ballot;
import io.ottla.controller.decide.election.DamagedLeader;
import io.ottla.controller.decide.election.Elected;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Controller command, which the controller itself submits: elects a leader for each of these partitions whose {@link
 * Ballot} has a result. The reply names the partitions that go on waiting. Reports about a partition with a leader
 * may end its reassignment, or replace a {@link DamagedLeader}.
 */
public record ElectByLogs(List<PartitionId> partitions) implements Command<List<ElectByLogs.Waiting>> {

    /** @param waitedMs as in {@link Ballot} */
    public record Waiting(TopicPartition name, ReplicaList awaited, long waitedMs) {}

    public ElectByLogs {
        partitions = List.copyOf(partitions);
    }

    @Override
    public Decision<List<Waiting>> decide(DecisionInput input) {
        PartitionUpdates updates = new PartitionUpdates(input);
        Ballots ballots = new Ballots(input, updates);
        List<Waiting> waiting = new ArrayList<>();
        for (PartitionId id : partitions) {
            PartitionRegistration partition = id.in(input.image().topics());
            if (partition != null && partition.hasLeader()) {
                decideWithLeader(id, input, updates);
            }
            ballots.of(id).ifPresent(ballot -> {
                TopicImage topic = input.image().topics().topic(id.topicId());
                Optional<Elected> result = ballot.result(updates.electionOf(topic));
                if (result.isPresent()) {
                    updates.install(topic, id.partition(), result.get());
                } else {
                    TopicPartition name = new TopicPartition(topic.name(), id.partition());
                    waiting.add(new Waiting(name, ballot.missing().replicas(), ballot.waitedMs()));
                }
            });
        }
        return Decision.of(updates.records(), waiting);
    }

    private static void decideWithLeader(PartitionId id, DecisionInput input, PartitionUpdates updates) {
        TopicImage topic = input.image().topics().topic(id.topicId());
        PartitionRegistration partition = topic.partition(id.partition());
        List<LogSummary> logs = Ballot.candidates(partition, input.image().nodes()).toList().stream()
                .flatMap(replica -> input.sessions().logs().of(id, replica, input.image()).stream())
                .map(entry -> entry.report().log())
                .toList();
        int minIsr = Math.min(
                updates.minIsr(topic, id.partition()), partition.replicas().size());
        Optional<Elected> successor = new DamagedLeader(partition, minIsr, logs).successor();
        if (successor.isPresent()) {
            updates.install(topic, id.partition(), successor.get());
        } else if (partition.isReassigning()) {
            updates.alter(topic, id.partition(), PartitionChange.Target.of(partition));
        }
    }
}
