package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.SessionChange;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Controller command, which the controller itself submits: holds the elections that have waited for a {@link HandOver}.
 * The reply is always true.
 */
public record EndHandOvers(List<PartitionId> partitions) implements Command<Boolean> {
    public EndHandOvers {
        partitions = List.copyOf(partitions);
    }

    @Override
    public Decision<Boolean> decide(DecisionInput input) {
        TopicsImage topics = input.image().topics();
        PartitionUpdates updates = new PartitionUpdates(input);
        Set<SessionChange> sessions = new LinkedHashSet<>();
        for (PartitionId id : partitions) {
            PartitionRegistration partition = id.in(topics);
            if (partition != null && partition.isHandingOver()) {
                updates.endHandOver(topics.topic(id.topicId()), id.partition());
                sessions.add(new SessionChange.HandedOver(partition.leader()));
            }
        }
        return Decision.of(updates.records(), true, sessions.toArray(SessionChange[]::new));
    }
}
