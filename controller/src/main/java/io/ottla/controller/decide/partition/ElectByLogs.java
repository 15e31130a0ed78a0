package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.election.Elected;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Controller command, which the controller itself submits: elects a leader for each of these partitions whose {@link
 * Ballot} has a result. The reply names the partitions that go on waiting.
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
}
