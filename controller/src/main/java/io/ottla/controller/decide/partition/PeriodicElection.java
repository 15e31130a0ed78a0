package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.election.Election;
import io.ottla.controller.image.PartitionCounts;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;

/**
 * Controller command, which the controller itself submits at intervals. The kind {@code PREFERRED} returns partitions
 * to their preferred leaders. The kind {@code UNCLEAN} elects leaders for partitions without a leader, if the topic
 * allows it and {@link ElectByLogs} cannot. The reply tells if more partitions may need an election.
 */
public record PeriodicElection(ElectLeaders.Kind kind) implements Command<Boolean> {
    /** The highest number of elections at once, so that other commands need not wait for long. */
    static final int ELECTIONS_MAX = 1000;

    @Override
    public Decision<Boolean> decide(DecisionInput input) {
        PartitionCounts counts = input.image().topics().counts();
        if ((kind == ElectLeaders.Kind.PREFERRED ? counts.displaced() : counts.leaderless()) == 0) {
            return Decision.reply(false);
        }
        PartitionUpdates updates = new PartitionUpdates(input);
        for (TopicImage topic : input.image().topics().all()) {
            elect(topic, updates);
            if (updates.records().size() >= ELECTIONS_MAX) {
                return Decision.of(updates.records(), true);
            }
        }
        return Decision.of(updates.records(), false);
    }

    private void elect(TopicImage topic, PartitionUpdates updates) {
        for (var entry : topic.partitions().entrySet()) {
            if (updates.records().size() >= ELECTIONS_MAX) {
                return;
            }
            PartitionRegistration partition = entry.getValue();
            switch (kind) {
                case PREFERRED -> {
                    if (!partition.isLedByPreferred()) {
                        updates.elect(topic, entry.getKey(), Election.PREFERRED);
                    }
                }
                case UNCLEAN -> {
                    if (!partition.hasLeader() && updates.allowsUnclean(topic)) {
                        updates.elect(topic, entry.getKey(), Election.UNCLEAN);
                    }
                }
            }
        }
    }
}
