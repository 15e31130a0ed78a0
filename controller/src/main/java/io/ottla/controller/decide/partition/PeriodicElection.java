package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.election.Election;
import io.ottla.controller.image.SortedPartitions;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * Controller command, which the controller itself submits at intervals. The kind {@code PREFERRED} returns partitions
 * to their preferred leaders. The kind {@code UNCLEAN} elects leaders for partitions without a leader, if the topic
 * allows it and {@link ElectByLogs} cannot. The reply is the command for the next partitions, if any are left.
 *
 * @param after the partition at which the command before has ended
 */
public record PeriodicElection(ElectLeaders.Kind kind, TopicPartition after)
        implements Command<Optional<PeriodicElection>> {
    /** The highest number of partitions at once, so that other commands need not wait for long. */
    static final int PARTITIONS_MAX = 1000;

    /** Begins a round. */
    public PeriodicElection(ElectLeaders.Kind kind) {
        this(kind, SortedPartitions.START);
    }

    @Override
    public boolean awaitsHandOvers() {
        return true;
    }

    @Override
    public Decision<Optional<PeriodicElection>> decide(DecisionInput input) {
        TopicsImage topics = input.image().topics();
        if (kind == ElectLeaders.Kind.UNCLEAN && topics.counts().leaderless() == 0) {
            return Decision.reply(Optional.empty());
        }
        List<TopicPartition> names = topics.index().displaced().after(after, PARTITIONS_MAX);
        PartitionUpdates updates = new PartitionUpdates(input);
        topics.forEach(names, (topic, id, partition) -> {
            switch (kind) {
                case PREFERRED -> updates.elect(topic, id, Election.PREFERRED);
                case UNCLEAN -> {
                    if (!partition.hasLeader() && updates.allowsUnclean(topic)) {
                        updates.elect(topic, id, Election.UNCLEAN);
                    }
                }
            }
        });
        return Decision.of(
                updates.records(),
                names.size() < PARTITIONS_MAX
                        ? Optional.empty()
                        : Optional.of(new PeriodicElection(kind, names.getLast())));
    }
}
